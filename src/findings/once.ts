import type { Result } from "../result/result.ts";

/** Works a value out once for each result, because several parts of a report ask for it. */
export function oncePerResult<Value>(workOut: (result: Result) => Value): (result: Result) => Value {
  const known = new WeakMap<Result, Value>();
  return (result) => {
    const value = known.get(result) ?? workOut(result);
    known.set(result, value);
    return value;
  };
}
