/** Overrides of a scenario, each "path=value", as `--set` takes them. */
export type Overrides = readonly string[];

/** The path of an override: "services.web.servers" of "services.web.servers=3". */
export const pathOf = (set: string): string => set.slice(0, set.indexOf("="));

/** The overrides whose paths fit a pattern such as "services.*.servers": the names at the stars, then the value. */
export function overridesAt(all: readonly string[], pattern: string): string[][] {
  const fitting = new RegExp(`^${pattern.replaceAll(".", "\\.").replaceAll("*", "([^.]+)")}=(.+)$`);
  return all.flatMap((set) => {
    const found = fitting.exec(set);
    return found === null ? [] : [found.slice(1)];
  });
}

/** Combines overrides. A later one replaces earlier ones of the same value, or of members of it, because `--set` accepts each only once. */
export function mergeOverrides(before: Overrides, more: Overrides): string[] {
  const all = [...before, ...more];
  return all.filter(
    (set, i) => !all.slice(i + 1).some((later) => `${pathOf(set)}.`.startsWith(`${pathOf(later)}.`)),
  );
}
