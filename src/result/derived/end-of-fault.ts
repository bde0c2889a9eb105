import type { Result } from "../result.ts";

interface Begun {
  readonly part: string;
  readonly atMs: number;
  readonly untilMs?: number | null | undefined;
}

/** When a fault ended; null if it has no end. A rolling update has none of its own: it ends when all servers are replaced. */
export function endMsOf(
  { incidents = [] }: Pick<Result, "incidents">,
  { part, atMs, untilMs }: Begun,
): number | null {
  const { updatedAfterMs } =
    incidents.find((one) => one.part === part && one.atMs === atMs && one.updatedAfterMs != null) ?? {};
  return untilMs ?? (updatedAfterMs == null ? null : atMs + updatedAfterMs);
}
