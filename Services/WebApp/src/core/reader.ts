// What the reader of typed text has to know of a list and of this device.
import { nextClockChange, timeNow } from "./dates";
import type { Reader } from "./rules";

const isMonthFirst = /12.*31/.test(new Date(2000, 11, 31).toLocaleDateString());

export const readerOf = ({ kind, servings, members }: Reader): Reader =>
    ({ kind, servings, members, now: timeNow(), ...nextClockChange(), isMonthFirst });
