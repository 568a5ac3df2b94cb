// Says why a file cannot be imported, and what was guessed or left out.
import { direction, t } from "../../i18n/i18n";
import type { Reading, Remark } from "../../io/files";
import { Notice } from "../kit/Show";

export function ImportRemarks({ reading: { problem, notices } }: { reading: Pick<Reading, "problem" | "notices"> }) {
    const leftOut = notices.filter(({ code }) => code === "column_left_out");
    // A task app's export has dozens of columns that a list has no use for.
    const told = [
        ...notices.filter((notice) => !leftOut.includes(notice)),
        ...leftOut.slice(0, 1).map(({ code }) => ({ code, value: leftOut.map(({ value }) => value).join(", ") })),
    ];
    return <>
        {problem && <Notice icon="alert" kind="danger">{words(`import.problem.${problem.code}`, problem)}</Notice>}
        {told.length > 0 && (
            <Notice icon="info" kind="warning">
                <ul className="import-notices">
                    {told.map((notice, index) => <li key={index}>{words(`import.notice.${notice.code}`, notice)}</li>)}
                </ul>
            </Notice>
        )}
    </>;
}

function words(key: string, { row, value = "", count = 1 }: Remark<string>): string {
    // Among Arabic words the parts of a date such as 03-04-2027 would change places.
    const text = t(key, { value: direction() === "rtl" ? `\u2068${value}\u2069` : value });
    return [row !== undefined && t("import.row", { row }), text, count > 1 && t("import.others", { count: count - 1 })].filter(Boolean).join(" ");
}
