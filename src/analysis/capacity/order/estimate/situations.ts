/** The situations that a purchase is for, each with the demand on all resources. */
import { bisectRight } from "d3-array";
import type { Span } from "../../../../result/span.ts";
import { activeFaults, faultInWords, isWithin, periodOfFault } from "../../../../scenario/names.ts";
import { faultsSchema } from "../../../../scenario/parts/faults.ts";
import { faultsAt } from "../../../../scenario/reasoning/failures/catalogue.ts";
import {
  type Demand,
  degraded,
  demandsOf,
  withSeries,
} from "../../../../scenario/reasoning/sheet/demands.ts";
import { type Disturbance, disturbanceOf } from "../../../../scenario/reasoning/sheet/during-faults.ts";
import type { Traffic } from "../../../../scenario/reasoning/sheet/traffic.ts";
import type { Fault, Scenario } from "../../../../scenario/scenario.ts";
import type { FailureCase } from "../../failure-cases.ts";

export interface Situation extends Pick<Disturbance, "lostOf"> {
  readonly scenario: Scenario;
  readonly traffic: Traffic;
  readonly demands: readonly Demand[];
  /** The situation without its faults, if it has any. */
  readonly usual?: Situation;
  /** A fault of the file that begins it, or the failure that it is about. */
  readonly fault?: { readonly words: string; readonly isBrief: boolean; readonly atMs: number };
  readonly failure?: FailureCase;
}

/** A fault is brief if it lasts at most this long [ms], and for less than half of the run. */
const BRIEF_MS = 120_000;

const isBrief = ({ for: lastsMs = Number.POSITIVE_INFINITY }: Fault, { fromMs, toMs }: Span): boolean =>
  lastsMs <= BRIEF_MS && lastsMs < (toMs - fromMs) / 2;

/** A budget on full responses keeps degradation rules from saving any work. */
export const mayDegrade = ({ budgets }: Scenario): boolean =>
  !budgets.some((budget) => "answers" in budget && budget.answers === "full" && budget.severity === "error");

/** The situation without any fault. */
export function usualSituation(written: Scenario, traffic: Traffic, isDegraded: boolean): Situation {
  const scenario = isDegraded ? degraded(written) : written;
  return { scenario, traffic, demands: [...demandsOf(scenario, traffic).values()], lostOf: () => 0 };
}

function disturbed(usual: Situation, faults: readonly Fault[], { fromMs, toMs }: Span): Situation {
  const { scenario, traffic, demands } = usual;
  const { demandOf, lostOf } = disturbanceOf(scenario, faults, traffic);
  const first = Math.max(0, bisectRight(traffic.startsMs, fromMs) - 1);
  const isInForce = (step: number) => step >= first && (traffic.startsMs[step] ?? 0) < toMs;
  const whileInForce = (demand: Demand) =>
    withSeries(
      demand,
      demand.series.map((amount, step) => (isInForce(step) ? amount : 0)),
    );
  return { scenario, traffic, usual, demands: demands.map(demandOf).map(whileInForce), lostOf };
}

/** The situation at the start of each of the file's faults, with the faults that are still in force. */
export function faultSituations(usual: Situation, period: Span): Situation[] {
  const { scenario } = usual;
  const faults = activeFaults(scenario).filter((fault) =>
    isWithin(fault.at, periodOfFault(fault).toMs, period),
  );
  return faults.map((fault) => {
    const together = faults.filter((other) => other.at <= fault.at && fault.at < periodOfFault(other).toMs);
    const words = faultInWords(scenario, fault.name ?? fault.kind);
    return {
      ...disturbed(usual, together, periodOfFault(fault)),
      fault: { words, isBrief: together.some((one) => isBrief(one, period)), atMs: fault.at },
    };
  });
}

/** A failure lasts through the peak. */
export function failureSituation(usual: Situation, failure: FailureCase): Situation {
  // The fault of an only server names no number, but a larger system would lose just one, too.
  const faults = faultsAt(failure.failure, "0s").map((fault) =>
    failure.failure.group === "server" ? { servers: 1, ...fault } : fault,
  );
  const always = { fromMs: 0, toMs: Number.POSITIVE_INFINITY };
  return { ...disturbed(usual, faultsSchema.parse(faults), always), failure };
}
