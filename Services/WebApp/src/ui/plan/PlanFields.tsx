// The part of an item's editor for chores: who does it, when, and how often. It is one line until
// somebody needs it.
import { useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { today } from "../../core/dates";
import { rules } from "../../core/rules";
import { formatNumber, t } from "../../i18n/i18n";
import type { Item, Member, Plan } from "../../model/types";
import { Avatar, Icon } from "../kit";
import { Choice, Choices } from "./Choices";
import { RepeatFields } from "./RepeatFields";
import { nearDates } from "./words";

interface PlanFieldsProps {
    item: Item;
    /** What was chosen here so far. */
    plan: Plan;
    members: readonly Member[];
    isTask: boolean;
    onChange: (plan: Plan) => void;
}

export function PlanFields({ item, plan, members, isTask, onChange }: PlanFieldsProps) {
    const { assignee = item.assignee, due = item.due, repeat = item.repeat } = plan;
    const [open, setOpen] = useState(isTask || Boolean(due ?? repeat ?? item.assigneeName));
    const turns = plan.turns?.split(" ").filter(Boolean) ?? item.turns;
    const present = turns.filter((id) => members.some(({ user }) => user === id));
    const takeTurns = (users: readonly string[]) => onChange({ turns: users.slice(0, 20).join(" "), assignee: users.length === 1 ? users[0] : null });
    const id = useId();
    const fields = useRef<HTMLDivElement>(null);
    const now = today();
    const scheduled = plan.due === undefined ? item.putOffFrom ?? due : due;
    const repeatSo = (repeat: string | null) => {
        const ticked = due === item.due ? item.ticked : undefined;
        const first = repeat && (rules.firstDate(repeat, scheduled, now, ticked) ?? (due ? null : now));
        onChange({ repeat, ...(first && { due: first }) });
    };
    return (
        <div className="plan">
            <button type="button" className="plan-toggle" aria-expanded={open} aria-controls={id}
                onClick={() => { flushSync(() => setOpen(!open)); fields.current?.scrollIntoView({ block: "nearest" }); }}>
                <Icon name="calendar" size={20} /><span>{t("plan.title")}</span><Icon name="chevron" size={20} />
            </button>
            <div ref={fields} id={id} className="plan-fields" hidden={!open}>
                {members.length > 1 && (
                    <Choices label={t("list.field.assignee")}>
                        {members.map(({ user, name }) => (
                            <Choice key={user} chosen={assignee === user} onChoose={(chosen) => onChange({ assignee: chosen ? user : null })}>
                                <Avatar name={name} size={24} /><bdi>{name}</bdi>
                            </Choice>
                        ))}
                    </Choices>
                )}
                <Choices label={t("list.field.due")}>
                    {nearDates(now).map(([date, words]) => (
                        <Choice key={date} chosen={due === date} onChoose={(chosen) => onChange({ due: chosen ? date : null })}>{words}</Choice>
                    ))}
                </Choices>
                <RepeatFields text={repeat} date={scheduled ?? now} isTask={isTask} onChange={repeatSo} />
                {(isTask && repeat && members.length > 1 || turns.length > 0) && (
                    <Choices label={t("list.field.turns")}>
                        {members.map(({ user, name }) => (
                            <Choice key={user} chosen={turns.includes(user)} onChoose={(chosen) => takeTurns(chosen ? [...present, user] : present.filter((id) => id !== user))}>
                                {turns.includes(user) && <span className="count">{formatNumber(present.indexOf(user) + 1)}</span>}<bdi>{name}</bdi>
                            </Choice>
                        ))}
                    </Choices>
                )}
            </div>
        </div>
    );
}
