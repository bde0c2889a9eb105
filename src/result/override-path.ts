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
