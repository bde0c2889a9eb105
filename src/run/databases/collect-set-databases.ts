import { max, min, sum } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import { writeOutagesOf } from "../../model/databases/measures.ts";
import type { WriteCalls } from "../../model/measure/set-writes.ts";
import type { SetSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { memberId } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { measuresSetDatabases } from "../../scenario/budgets/set-databases.ts";
import { replicasHitBy } from "../../scenario/databases/replica-names.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** The outages and lost writes of each set, in real-world units. Sets in a standby region are left out unless they get writes. */
export function collectSetDatabases(world: WorldSnapshot): Pick<Result, "setDatabases"> {
  const { scenario, plan } = world.params;
  if (!measuresSetDatabases(scenario)) return {};
  const cells = new Map(world.idcs.flatMap((idc) => idc.cells.map((cell) => [cell.parts.name, cell])));
  const entries = plan.sets.flatMap(({ name, index, region }) => {
    const calls = world.edges.flatMap(({ setWrites }) => setWrites?.[index] ?? []);
    const isUsed =
      scenario.regions.some(({ users }, home) => users > 0 && plan.ordersIn[home] === region) ||
      calls.some(({ triedMs, failedMs }) => triedMs.length + failedMs.length > 0);
    return isUsed ? [[name, totalsOf(cells.get(name) as SetSnapshot, calls, world)] as const] : [];
  });
  return { setDatabases: Object.fromEntries(entries) };
}

function totalsOf(
  { databaseFailures: failures, parts: { name, replicas } }: SetSnapshot,
  calls: readonly WriteCalls[],
  { params: { scenario, k, fromMs, toMs }, nowMs }: WorldSnapshot,
): NonNullable<Result["setDatabases"]>[string] {
  const journals = [
    ...calls,
    { triedMs: calls.flatMap(({ failedMs }) => failedMs), succeededMs: repairsOf(failures, calls) },
  ];
  const { outageMs, isDown } = writeOutagesOf(failures, journals, { fromMs, toMs: nowMs }, toMs);
  const isTested = failures.length > 0 || journals.some(({ triedMs }) => triedMs.length > 0);
  const last = failures.at(-1);
  return {
    lostWrites: k * sum(replicas.losses, ({ writes }) => writes),
    rtoMs: isTested ? (max(outageMs) ?? null) : null,
    rpoMs: max(replicas.losses, ({ periodMs }) => periodMs) ?? 0,
    ...(replicas.exposedMs > 0 && { exposedMs: replicas.exposedMs }),
    isDown,
    isLost: isPermanentlyDown(name, scenario, nowMs),
    ...(last !== undefined && { failedUntilMs: Math.min(last.toMs, nowMs) }),
  };
}

/**
 * A masked set may get no write for a long time. So the moment after a failure at which both the database and its writers work counts as a
 * successful write, unless the next write fails.
 */
function repairsOf(failures: readonly Span[], calls: readonly WriteCalls[]): number[] {
  const down = mergedSpans([...failures, ...calls.flatMap(({ withoutWriter }) => withoutWriter)]);
  return failures.flatMap((failure) => {
    const { toMs } = down.find((span) => span.toMs >= failure.toMs) ?? failure;
    const nextFailureMs = failures.find(({ fromMs }) => fromMs >= toMs)?.fromMs ?? NEVER;
    const nextMs = (times: "triedMs" | "failedMs") =>
      min(calls, (ofRegion) => min(ofRegion[times], (atMs) => (atMs >= toMs ? atMs : undefined))) ?? NEVER;
    return nextMs("failedMs") < Math.min(nextMs("triedMs"), nextFailureMs) ? [] : toMs;
  });
}

function isPermanentlyDown(set: string, scenario: Scenario, nowMs: number): boolean {
  const permanent = activeFaults(scenario).filter(
    (fault) => fault.for === undefined && fault.at < nowMs && !hasTrait(fault, "slows replica"),
  );
  const down = replicasHitBy(permanent, scenario).filter(
    ({ name, number }) => name === memberId(set, number),
  );
  return down.length === scenario.sets.storage.replicas;
}
