import { greatest, max, sort } from "d3-array";
import { budgetOf } from "../../../findings/first-screen/budget-words.ts";
import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { countIn, lasting } from "../../../findings/form/cells.ts";
import { impactsOf } from "../../../findings/form/impact.ts";
import { hasReplicaFault, hits, queueLagMetric, queueLagOf } from "../../../findings/form/reactions.ts";
import { count } from "../../../findings/run/count-text.ts";
import { observedDuring } from "../../../findings/run/impact-at-time.ts";
import { userFacingQueues } from "../../../findings/undelivered.ts";
import { LAG_MIN_MS } from "../../../result/derived/lag-min.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { timedQueue } from "../../../result/figures/target.ts";
import { allowedLagMs } from "../../../result/parts/part-loads.ts";
import { withoutUnnamed } from "../../../result/parts/unnamed.ts";
import type { Result } from "../../../result/result.ts";
import { hasPackets } from "../../../result/steps.ts";
import {
  type FormattedNumber,
  maxAt,
  msg,
  type Sentence,
  sumAt,
  withTimeText,
} from "../../../result/text/message.ts";
import { replicaLagsOf } from "../../replica-lag.ts";
import {
  extentOf,
  inTone,
  type Level,
  levelsOf,
  spanOf,
  splitAt,
  type Values,
  wholeRun,
} from "../columns.ts";
import type { Fact, Label, Lane, StripSource } from "../strip.ts";
import { faultsAt, faultsNear, faultsWith } from "./reaction.ts";

const LANES_MAX = 3;
/** Height of the largest lag [px]. */
const LARGEST_PX = 44;
/** Minimum height of a lane [px]. */
const LANE_PX = 18;

/** Replicas or a queue that fell behind. */
interface Lag {
  readonly of: "replicas of sets" | "replicas of a database" | "queue";
  readonly name: Sentence;
  readonly values: Values;
  /** Values up to this limit are usual. */
  readonly limit: number;
  readonly peak: FormattedNumber;
  /** The lag [ms]; 0 if the values count overdue messages. */
  readonly lagMs: number;
  /** Follows the peak: "of replica lag". */
  readonly what: Sentence;
  readonly faults: readonly FaultGroup[];
  /** When the last late message of a queue arrived. */
  readonly lastLate?: FormattedNumber;
  readonly facts: readonly Fact[];
}

/** One strip for the replicas and queues that were furthest behind. */
export const lagStrips: StripSource = (result, faults) => {
  const all = [...replicaLags(result, faults), ...queueLags(result, faults)].filter(
    ({ peak, limit }) => peak.value > limit,
  );
  const largest = sort(all, ({ lagMs }) => -lagMs).slice(0, LANES_MAX);
  const [worst] = largest;
  if (worst === undefined) return [];
  const lags = all.filter((lag) => largest.includes(lag));
  const lanes = lags.map((lag) => laneOf(result, lag, worst.lagMs === 0 ? 1 : lag.lagMs / worst.lagMs));
  // The axis goes on after a queue has caught up, so that its lag is seen to end.
  const spans = lanes.flatMap(({ columns, momentsMs = [] }) =>
    columns.flatMap(({ fromMs, toMs, late }) =>
      late ? { fromMs, toMs: toMs + (momentsMs.includes(toMs) ? result.series.partWindowMs : 0) } : [],
    ),
  );
  return [
    {
      ...extentOf(spans),
      kind: "lag",
      title: "Eventual-consistency lag",
      about: aboutText(result, lags),
      lanes,
      figure: { value: worst.peak, tone: "late", what: worst.what },
      facts: lags.flatMap(({ facts }) => facts),
    },
  ];
};

function aboutText(result: Result, lags: readonly Lag[]): Sentence {
  if (lags.every(({ of }) => of === "queue")) return ["How long messages wait for their consumers"];
  const quorum = lags.some(({ of }) => of === "replicas of sets") ? quorumText(result) : undefined;
  return quorum ?? ["How far replicas and queues lag behind the writes"];
}

/** N, W and R of the sets, if the system stores data in them. */
function quorumText(result: Result): Sentence | undefined {
  const sets = Object.values(withoutUnnamed(result).series.parts.sets ?? {});
  const setting = (key: string) => count(sumAt(result, "scenario", "resolved", "sets", "storage", key));
  return setting("replicas").value > 1 && sets.some(({ commitsRps }) => commitsRps?.some(Boolean))
    ? msg`A set has N\u00a0=\u00a0${setting("replicas")} replicas. A write waits for W\u00a0=\u00a0${setting("write")}, and a read for R\u00a0=\u00a0${setting("read")}.`
    : undefined;
}

/** The replicas of each named database, and those of all sets together. */
function replicaLags(result: Result, faults: readonly FaultGroup[]): Lag[] {
  const crashes = faultsWith(result, faults, (one) => hasTrait(one, "stops replica"));
  return replicaLagsOf(result).flatMap(({ database, values, peak }) => {
    if (peak.value <= LAG_MIN_MS.replica) return [];
    const starts = result.timeline.filter(({ kind, part }) => kind === "lag" && part === database);
    return {
      of: database === undefined ? "replicas of sets" : "replicas of a database",
      name: database === undefined ? ["replicas"] : msg`replicas of ${{ name: partLabel(result, database) }}`,
      values,
      limit: LAG_MIN_MS.replica,
      peak: lasting(peak, 2),
      lagMs: peak.value,
      what: ["of replica lag"],
      faults:
        database === undefined
          ? faults.filter((fault) => hasReplicaFault(result, fault) || crashes.includes(fault))
          : faultsAt(
              faultsNear(result, faults, database),
              starts.map(({ atMs }) => atMs),
            ),
      facts: [],
    };
  });
}

function queueLags(result: Result, faults: readonly FaultGroup[]): Lag[] {
  const impacts = impactsOf(result).filter(({ kind }) => kind === "late" || kind === "missing");
  return userFacingQueues(result).map((queue) => {
    const name = { name: partLabel(result, queue) };
    const isDelayedBy = (fault: FaultGroup) =>
      observedDuring(result, fault).some(({ kind, of }) => kind === "late" && of === queue);
    const caughtUp = hasPackets(result)
      ? sumAt(result, "money", "rightAgainAtMs")
      : sumAt(result, "books", queue, "rightAgainAtMs");
    const common = {
      of: "queue" as const,
      faults: faults.filter((fault) => hits(result, fault, queue) || isDelayedBy(fault)),
      ...(caughtUp.value > 0 && { lastLate: withTimeText(result, caughtUp) }),
      facts: impacts
        .filter(
          ({ kind, about }) => about?.includes(queue) && (kind === "missing" || !faults.some(isDelayedBy)),
        )
        .map(
          ({ kind, count, what }): Fact => ({
            value: countIn(result, count),
            tone: kind === "late" ? "late" : "lost",
            what,
          }),
        ),
    };
    const peak = queueLagOf(result, queue);
    const overdue = maxAt(result, "series", "parts", "books", queue, "overdueCount");
    const overdueMin = REPORTED_MIN * result.scale.k;
    const allowedMs = allowedLagMs(result, queue).value;
    const isLate = peak.value > allowedMs || overdue.value > overdueMin;
    const limit = isLate ? allowedMs : Math.min(allowedMs, budgetedLagMs(result, queue));
    const { queues, books } = result.series.parts;
    if (peak.value > limit) {
      const values = queues?.[queue]?.[queueLagMetric(result, queue)] ?? [];
      return {
        ...common,
        name: [name],
        values,
        limit,
        peak,
        lagMs: peak.value,
        what: msg`of queue lag in ${name}`,
      };
    }
    // Lost messages are in no queue, but their records are overdue until reconciliation finds them.
    return {
      ...common,
      name: msg`${name}: overdue messages`,
      values: books?.[queue]?.overdueCount ?? [],
      limit: overdueMin,
      peak: countIn(result, overdue),
      lagMs: 0,
      what: msg`messages of ${name} overdue at once`,
    };
  });
}

/** A budget on a queue's lag makes a lag worth a chart although no message is late [ms]. Infinite without such a budget. */
const budgetedLagMs = (result: Result, queue: string): number =>
  Math.min(
    ...(result.goals ?? [])
      .filter((goal) => timedQueue(budgetOf(result, goal)) === queue)
      .map((goal) => Math.min(LAG_MIN_MS.queue, (goal.unit === "ms" && goal.max) || Infinity)),
  );

/** The time from which on a lag stayed within its limit. After the last late message, copies of handled ones may still wait. */
const caughtUpOf = (result: Result, { values, limit, lastLate }: Lag): FormattedNumber | undefined =>
  lastLate &&
  levelsOf(result, values).every(({ fromMs, value }) => fromMs <= lastLate.value || value <= limit)
    ? lastLate
    : undefined;

/** A window has its highest lag. That lag is drawn neither before the fault that begins it, nor after the queue has caught up. */
function clippedLevels(result: Result, { values, limit, faults }: Lag, caughtUpMs: number): Level[] {
  const starts = faults.map(({ atMs }) => spanOf(result, { atMs }));
  return levelsOf(result, values).flatMap((level, w) => {
    const before = values[w - 1] ?? 0;
    const after = values[w + 1] ?? 0;
    return (before <= limit ? splitAt(level, starts) : [level])
      .map((piece, i, all) => (i === 0 && all.length > 1 ? { ...piece, value: before } : piece))
      .flatMap((piece) => splitAt(piece, [{ fromMs: caughtUpMs, toMs: caughtUpMs }]))
      .map((piece) =>
        piece.fromMs >= caughtUpMs && piece.value > limit ? { ...piece, value: after } : piece,
      );
  });
}

/** @param share the lag as a share of the largest lag */
function laneOf(result: Result, lag: Lag, share: number): Lane {
  const { name, limit, peak, faults } = lag;
  const caughtUp = caughtUpOf(result, lag);
  const labels: Label[] = caughtUp
    ? [{ fromMs: caughtUp.value, toMs: caughtUp.value, texts: [msg`caught up at ${caughtUp}`] }]
    : [];
  const columns = clippedLevels(result, lag, caughtUp?.value ?? Number.POSITIVE_INFINITY).flatMap((level) =>
    inTone([level], level.value > limit ? "late" : "context"),
  );
  const { fromMs, toMs } = greatest(columns, ({ late = 0 }) => late) ?? wholeRun(result);
  // The axis may end with the last request, while a queue still falls behind.
  const { steps, stepWindowMs } = result.series;
  const lastMs =
    result.series.fromMs + stepWindowMs * (max(Object.values(steps), ({ full }) => full.length) ?? 0);
  const highest =
    fromMs > lastMs
      ? { fromMs: lastMs, toMs: lastMs, texts: [msg`later up to ${peak}`] }
      : { fromMs, toMs, texts: [[peak]] };
  return {
    heightPx: Math.max(LANE_PX, Math.round(share * LARGEST_PX)),
    columns,
    momentsMs: labels.map((label) => label.fromMs),
    labels: [
      { ...wholeRun(result), prefers: "start", tone: "context", texts: [name] },
      { ...highest, tone: "late" },
      ...labels,
    ],
    faults,
  };
}
