// Dates without a time zone.
import assert from "node:assert/strict";
import test from "node:test";
import { isDate, today } from "../../Services/WebApp/src/core/dates";

test("only days that the calendar has are dates", () => {
    for (const date of ["2026-03-01", "2028-02-29"]) assert.ok(isDate(date), date);
    for (const text of ["2026-02-29", "2026-13-01", "2026-3-1", "tomorrow", "", "2026-03-01T10:00"]) assert.ok(!isDate(text), text);
});

test("today is the device's own date, not that of Greenwich", () => {
    const at = (hours) => ({ getTime: () => Date.parse("2026-03-01T23:30:00Z"), getTimezoneOffset: () => -60 * hours });
    assert.deepEqual([today(at(0)), today(at(1)), today(at(-8))], ["2026-03-01", "2026-03-02", "2026-03-01"]);
});
