/** A vega expression that looks up the label of a tick. Labels are made here, because vega's depend on a locale. */
export function labels(entries: readonly (readonly [number, string])[]): string {
  return `${JSON.stringify(Object.fromEntries(entries))}[datum.value]`;
}
