// When an item is due, how often it repeats and who does it, in one quiet line.
import { today } from "../../core/dates";
import { t } from "../../i18n/i18n";
import type { Item } from "../../model/types";
import { useMinute } from "../kit/hooks";
import { Icon } from "../kit/Icon";
import { Avatar } from "../kit/Show";
import { dueWords, repeatWords } from "./words";

export const isPlanned = ({ due, repeat, assigneeName }: Item): boolean => Boolean(due ?? repeat ?? assigneeName);

export function PlanNote({ item: { due, repeat, assigneeName, checked, resting }, hidesDue }: { item: Item; hidesDue?: boolean }) {
    useMinute(); // tomorrow is today after midnight
    const isLate = due !== null && due < today() && !checked;
    return (
        <>
            {due && !hidesDue && (
                <span className={isLate ? "plan-due plan-late" : "plan-due"}>{resting ? t("plan.next", { date: dueWords(due) }) : dueWords(due)}</span>
            )}
            {repeat && (
                <span className="plan-repeat" role="img" aria-label={repeatWords(repeat)} title={repeatWords(repeat)}><Icon name="repeat" size={16} /></span>
            )}
            {assigneeName && <span className="plan-who"><Avatar name={assigneeName} size={18} /><bdi>{assigneeName}</bdi></span>}
        </>
    );
}
