import { groups, sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import type { Scenario } from "../../scenario.ts";
import { type CallGraph, callSelector, leadingTo, traverseCalls } from "../../services/call-graph.ts";
import { callsOfOperation, type WorkStep, workParts } from "../../services/operations.ts";
import {
  callsOfKinds,
  kindsOfWork,
  type ServiceSpec,
  type ServiceSpecs,
  serviceOf,
} from "../../services/work.ts";

/** Effect on tasks when a service stops responding. */
interface OutageEffect {
  /** Share of the tasks that need the service, directly or indirectly. */
  readonly needed: number;
  /** Mean total time that these tasks wait for the service; Infinity without a timeout [ms]. */
  readonly waitMs: number;
  /** Whether these tasks fail. */
  readonly fails: boolean;
}

const UNTOUCHED: OutageEffect = { needed: 0, waitMs: 0, fails: false };

/** Returns the effect on some work. @param service does the work; undefined for access servers, which have no `calls` */
type EffectOnWork = (work: readonly WorkStep[], service?: ServiceSpec) => OutageEffect;

/** Computes the effect of each service or partner that stops responding, from timeouts and retries, before any part is full. */
export function outageEffectsOf({
  services = {},
  partners = {},
}: Scenario): (silent: string) => EffectOnWork {
  const kinds = kindsOfWork(services);
  const calls = callsOfKinds(services);
  // A partner is called, but has no work.
  const kindsByService = Map.groupBy(kinds.keys(), serviceOf);
  const cache = new Map<string, EffectOnWork>();
  return (silent) =>
    cache.getOrInsertComputed(silent, () => {
      const timeout = partners[silent]?.timeout ?? Number.POSITIVE_INFINITY;
      const affected = leadingTo(kindsByService.get(silent) ?? [silent], calls);
      return silenceOf(silent, affected, timeout, kinds, calls, services);
    });
}

/** The calls of some work, each with the numbers of its part and of its operation in that part. */
const callsIn = oncePer((work: readonly WorkStep[]) =>
  callSelector(
    workParts(work).flatMap(({ share, operations }, part) =>
      operations.flatMap((step, operation) =>
        callsOfOperation(step).map((call) => ({ ...call, share, part, operation })),
      ),
    ),
    ({ to }) => to,
  ),
);

type PlacedCall = ReturnType<ReturnType<typeof callsIn>>[number];

/** @param affected the kinds of work that lead to the silent service. Only calls to these are looked at */
function silenceOf(
  silent: string,
  affected: ReadonlySet<string>,
  timeoutMs: number,
  kinds: ReturnType<typeof kindsOfWork>,
  calls: CallGraph,
  services: ServiceSpecs,
): EffectOnWork {
  const effects = new Map<string, OutageEffect>();
  const known = { has: (kind: string) => effects.has(kind) || !affected.has(kind) };
  const ofKind = (called: string): OutageEffect => {
    if (!effects.has(called))
      for (const kind of traverseCalls([called], calls, known).calledFirst) {
        const { service = "", work = [] } = kinds.get(kind) ?? {};
        const isSilent = serviceOf(kind) === silent;
        effects.set(
          kind,
          isSilent ? { needed: 1, waitMs: timeoutMs, fails: true } : ofWork(work, services[service]),
        );
      }
    return effects.get(called) as OutageEffect;
  };
  const ofCall = (to: string, times: number, service: ServiceSpec | undefined): OutageEffect => {
    const { needed, waitMs, fails } = ofKind(to);
    const {
      timeout = Number.POSITIVE_INFINITY,
      retries = 0,
      whenFailed = "fail",
    } = service?.calls[serviceOf(to)] ?? {};
    const endsLate = waitMs > timeout;
    const tries = fails || endsLate ? 1 + retries : 1;
    const goesOn = whenFailed !== "fail" || !(fails || endsLate);
    // After a failed call, the next calls are not made.
    const waits = goesOn ? Math.max(1, times) : 1;
    return {
      needed: Math.min(1, needed * times),
      waitMs: waits * tries * Math.min(timeout, waitMs),
      fails: !goesOn,
    };
  };
  const ofOperation = (parallel: readonly PlacedCall[], service: ServiceSpec | undefined): OutageEffect => {
    const calls = parallel
      .map(({ to, inTurn }) => ofCall(to, inTurn, service))
      .filter(({ needed }) => needed > 0);
    return {
      needed: Math.max(0, ...calls.map(({ needed }) => needed)),
      waitMs: Math.max(0, ...calls.map(({ waitMs }) => waitMs)),
      fails: calls.some(({ fails }) => fails),
    };
  };
  const ofWork: EffectOnWork = (work, service) =>
    inTurn(
      groups(callsIn(work)(affected), ({ part }) => part).map(([, ofPart]) => {
        const operations = groups(ofPart, ({ operation }) => operation);
        const inside = inTurn(operations.map(([, parallel]) => ofOperation(parallel, service)));
        return { ...inside, needed: (ofPart[0]?.share ?? 1) * inside.needed };
      }),
    );
  return ofWork;
}

/** The effect on successive work. A task that fails does not continue with the next part. */
function inTurn(all: readonly OutageEffect[]): OutageEffect {
  const waits: { share: number; waitMs: number }[] = [];
  let left = 1;
  let untouched = 1;
  let fails = false;
  for (const { needed, waitMs, fails: ends } of all) {
    if (needed === 0) continue;
    waits.push({ share: left * needed, waitMs });
    untouched *= 1 - needed;
    if (ends) left *= 1 - needed;
    fails ||= ends;
  }
  if (waits.length === 0) return UNTOUCHED;
  const needed = 1 - untouched;
  const waitMs = sum(waits, (wait) => (wait.share === 0 ? 0 : wait.share * wait.waitMs)) / needed;
  return { needed, waitMs, fails };
}
