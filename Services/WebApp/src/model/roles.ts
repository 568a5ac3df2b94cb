// The roles of members, which documents store as numbers.
import { roles } from "../core/generated";
import type { Role } from "./types";

export const roleOf = (number: unknown): Role | undefined => (Object.keys(roles) as Role[]).find((role) => roles[role] === Number(number));
