// Settings of how a list is shown, stored on this device.
import { useState } from "react";
import { remember, remembered } from "../../remember";

/** One of `values`. It is the first one until another is chosen. */
export function usePreference<Value extends string>(name: string, values: readonly [Value, ...Value[]]): [Value, (value: Value) => void] {
    const [value, setValue] = useState<Value>(() => values.find((value) => value === remembered(name)) ?? values[0]);
    return [value, (next) => {
        setValue(next);
        remember(name, next);
    }];
}
