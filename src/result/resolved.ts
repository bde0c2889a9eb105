import type { Incident, Result } from "./result.ts";

/** A JSON object of the resolved scenario. It is unchecked, because other versions may have other members. */
export type JsonRecord = { readonly [name: string]: unknown };

export const isJsonRecord = (value: unknown): value is JsonRecord =>
  value !== null && typeof value === "object" && !Array.isArray(value);

/** The value at a path of the resolved scenario, if any. */
export function scenarioValue({ scenario }: Pick<Result, "scenario">, ...path: readonly string[]): unknown {
  let at: unknown = scenario.resolved;
  for (const name of path) at = isJsonRecord(at) && Object.hasOwn(at, name) ? at[name] : undefined;
  return at;
}

/** The list of objects at a path of the resolved scenario, or an empty list. */
export function scenarioList(result: Pick<Result, "scenario">, ...path: readonly string[]): JsonRecord[] {
  const at = scenarioValue(result, ...path);
  return Array.isArray(at) ? at.filter(isJsonRecord) : [];
}

/** The scenario's entry for an incident; empty if it is unknown. */
export const faultKeysOf = (
  result: Pick<Result, "scenario">,
  { fault = -1 }: Pick<Incident, "fault">,
): JsonRecord => scenarioList(result, "faults")[fault] ?? {};

export const textMember = (record: JsonRecord, name: string): string =>
  typeof record[name] === "string" ? record[name] : "";

/** Whether a rule scales some service or queue. The bill counts its largest number of servers or consumers. */
export function hasScaling(result: Result): boolean {
  return ["services", "queues"]
    .map((section) => scenarioValue(result, section))
    .some(
      (all) => isJsonRecord(all) && Object.values(all).some((one) => isJsonRecord(one) && "scaling" in one),
    );
}

/** Number of the sets, with those that join during the run. */
export const setsIn = (result: Result): number => Object.keys(result.series.parts.sets ?? {}).length;

/** Number of a service's shards or cells; 1 for any other part. */
export function shardsIn(result: Result, service: string): number {
  const shards = scenarioValue(result, "services", service, "shards") ?? 1;
  return shards === "sets" ? setsIn(result) : Number(shards);
}

/** The scenario's route that has this line. */
export const routeOfLine = (result: Result, line: string) =>
  scenarioList(result, "routes").find(({ lines }) => Array.isArray(lines) && lines.includes(line));
