// The first rows of a table, with a choice above each column of what it holds.
import { t } from "../../i18n/i18n";
import { columns as kinds } from "../../io/files";
import type { Column, Options, Reading } from "../../io/files";
import { Checkbox, Select } from "../kit/Field";

type Table = NonNullable<Reading["table"]>;

export function ImportColumns({ table, options, onChoose }: { table: Table; options: Options; onChoose: (options: Options) => void }) {
    const columns = options.columns ?? table.columns;
    const headings = options.headings ?? Boolean(table.headings);
    const choices = [{ value: "", label: t("import.leaveOut") }, ...kinds.map((kind) => ({ value: kind, label: t(`import.column.${kind}`) }))];
    // Only one column is read for each kind, so the column that had it is left out.
    const assign = (place: number, kind: Column | null) => onChoose({
        headings, columns: columns.map((other, index) => index === place ? kind : other === kind ? null : other),
    });
    return (
        <div>
            <div className="import-table" role="group" aria-label={t("import.columns")}>
                <table>
                    <thead>
                        <tr>
                            {columns.map((kind, index) => (
                                <th key={index} scope="col">
                                    <Select hideLabel label={t("import.columnAt", { number: index + 1 })} value={kind ?? ""} options={choices}
                                        onChange={(value) => assign(index, value as Column || null)} />
                                </th>
                            ))}
                        </tr>
                    </thead>
                    <tbody>
                        {table.rows.map((cells, row) => (
                            <tr key={row} className={headings && row === 0 ? "import-headings" : undefined}>
                                {columns.map((kind, index) => <td key={index} className={kind ? undefined : "import-unused"}><bdi>{cells[index]}</bdi></td>)}
                            </tr>
                        ))}
                    </tbody>
                </table>
            </div>
            <Checkbox label={t("import.headings")} checked={headings} onChange={(checked) => onChoose({ headings: checked })} />
        </div>
    );
}
