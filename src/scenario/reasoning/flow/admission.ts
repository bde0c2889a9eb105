import { sum } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { traverseCalls } from "../../services/call-graph.ts";
import { callsOf, operationsOf, type WorkStep } from "../../services/operations.ts";
import { callsOfKinds, kindsOfWork, serviceOf } from "../../services/work.ts";

/** The shares of their load that rate limits let through, 0..1. A component without an entry admits all of it. */
export interface Admission {
  readonly access: number;
  /** By service or external service. */
  readonly called: ReadonlyMap<string, number>;
}

export const ADMIT_ALL: Admission = { access: 1, called: new Map() };

/** What remains of some work if calls beyond a rate limit fail, or wait without end. */
interface AdmittedWork {
  /** The steps, each with the share of the requests that get that far. */
  readonly work: readonly WorkStep[];
  /** Share of the requests that get to the end. */
  readonly completed: number;
}

/**
 * Returns a function that applies the limits to the work of a service, or of the access servers ("").
 *
 * @param madeShare the share of its calls that a service makes
 */
export function admittedWorkIn(
  { services = {} }: Scenario,
  { called }: Admission,
  madeShare: (from: string, to: string, hit?: number) => number,
): (work: readonly WorkStep[], service: string) => AdmittedWork {
  if (called.size === 0) return (work) => ({ work, completed: 1 });
  const completedOfKind = new Map<string, number>();
  const failedShare = (step: WorkStep, service: string): number =>
    sum(callsOf([step]), ({ to, times, hit }) => {
      if ((services[service]?.calls[serviceOf(to)]?.whenFailed ?? "fail") !== "fail") return 0;
      const succeeded = (called.get(serviceOf(to)) ?? 1) * (completedOfKind.get(to) ?? 1);
      return Math.min(1, times * madeShare(service, to, hit)) * (1 - succeeded);
    });
  const admittedWork = (steps: readonly WorkStep[], service: string): AdmittedWork => {
    let completed = 1;
    const work = operationsOf(steps).map(({ share, operation }) => {
      const step = { share: share * completed, does: [operation] };
      completed *= Math.max(0, 1 - failedShare({ ...step, share }, service));
      return step;
    });
    return { work: completed === 1 ? steps : work, completed };
  };
  const kinds = kindsOfWork(services);
  for (const kind of traverseCalls(kinds.keys(), callsOfKinds(services)).calledFirst) {
    const { service = "", work = [] } = kinds.get(kind) ?? {};
    completedOfKind.set(kind, admittedWork(work, service).completed);
  }
  return admittedWork;
}
