import { callId } from "../../../result/component-id.ts";

/** A number in a scenario, with a function that changes it. */
export interface NumberPlace {
  readonly value: number;
  /** The last segment of its path, such as the region of some servers. */
  readonly member: string;
  readonly put: (to: number) => void;
  /** The name that matched the key's `*`: a member's name or an element's id; for two stars "shop > provider". */
  readonly name: string | undefined;
}

/**
 * The numbers at a key in which `*` stands for any name. If there is a map of numbers, such as servers by region, it returns all of them.
 *
 * @param only returns only the numbers with this name; all by default
 */
export function placesAt(scenario: object, key: string, only?: string): NumberPlace[] {
  return placesBelow(scenario, key.split("."), undefined).filter(
    ({ name }) => only === undefined || name === only,
  );
}

function placesBelow(
  parent: unknown,
  [step, ...rest]: readonly string[],
  name: string | undefined,
): NumberPlace[] {
  if (typeof parent !== "object" || parent === null) return [];
  const steps = step === "*" || step === undefined ? Object.keys(parent) : [step];
  return steps.flatMap((at): NumberPlace[] => {
    const value: unknown = Reflect.get(parent, at);
    const matched =
      step !== "*" ? name : name === undefined ? idOf(value, at) : callId(name, idOf(value, at));
    if (typeof value !== "number") return placesBelow(value, rest, matched);
    const put = (to: number) => void Reflect.set(parent, at, to);
    return rest.length === 0 ? [{ value, member: at, put, name: matched }] : [];
  });
}

const idOf = (value: unknown, key: string): string =>
  typeof value === "object" && value !== null && "id" in value ? String(value.id) : key;
