// The name of a category. Those that the catalogue of groceries knows are shown in the person's own
// language, whoever has put them on the list.
import { groceries } from "../../../groceries/catalogue";
import { useStore } from "../../kit";

export function Category({ name }: { name: string }) {
    return <bdi>{useStore(groceries).translate(name)}</bdi>;
}
