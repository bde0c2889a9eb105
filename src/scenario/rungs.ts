import { memberId } from "../result/component-id.ts";
import type { Result } from "../result/result.ts";
import { GIVES } from "./parts/ladder.ts";
import { queuesByName } from "./parts/queues.ts";
import type { Scenario } from "./scenario.ts";
import { callsOf, hasCalls, type WorkStep } from "./services/operations.ts";
import { listsOf, serviceOf } from "./services/work.ts";
import { hasOnlyCustomRequests } from "./steps.ts";

export type Rung = Scenario["ladder"]["rungs"][number];

/** A part whose load a rung can watch. */
export interface Watched {
  readonly kind: "service" | "queue" | "sets";
  readonly name: string;
}

/** A named part of some work. */
interface Part {
  /** The service that does it; undefined for a part of a request. */
  readonly service: string | undefined;
  readonly step: WorkStep & { readonly part?: string | undefined };
}

/** What a rung of `ladder.rungs` gives up, and what decides it. */
export interface RungPlan {
  readonly parts: readonly Part[];
  /** Whether it is a feature of the gala. */
  readonly isBuiltIn: boolean;
  /** Whether sets leave something out, and whether services or their callers do. */
  readonly isInSets: boolean;
  readonly isAtEdge: boolean;
  /** Undefined for a feature of the gala that follows the gala's own rules. */
  readonly watched: Watched | undefined;
}

const SETS: Watched = { kind: "sets", name: "sets" };

/** All that `watches` can name. Of equal names the first counts. */
export const watchable = ({ services = {}, queues }: Scenario): Watched[] => [
  ...Object.keys(services).map((name): Watched => ({ kind: "service", name })),
  ...[...queuesByName(queues).keys()].map((name): Watched => ({ kind: "queue", name })),
  SETS,
];

export function planOfRung({ gives, watches }: Rung, scenario: Scenario): RungPlan {
  const { requests = {}, services = {}, defaults } = scenario;
  const ofRequests = Object.values(requests).flatMap(({ does }) =>
    does.flatMap((step): Part[] => (step.part === gives ? [{ service: undefined, step }] : [])),
  );
  const isBuiltIn =
    defaults !== "neutral" &&
    GIVES.includes(gives) &&
    (ofRequests.length === 0 || !hasOnlyCustomRequests(scenario));
  const parts = isBuiltIn || ofRequests.length > 0 ? ofRequests : partsOfServices(gives, scenario);
  const atEdge = parts.filter(({ service, step }) => service !== undefined || hasCalls(step));
  const called = callsOf(atEdge.map(({ step }) => step)).map(({ to }) => serviceOf(to));
  const name = watches ?? atEdge[0]?.service ?? called.find((to) => Object.hasOwn(services, to));
  const usual = isBuiltIn || atEdge.length > 0 ? undefined : SETS;
  return {
    parts,
    isBuiltIn,
    isInSets: isBuiltIn || atEdge.length < parts.length,
    isAtEdge: atEdge.length > 0,
    watched: name === undefined ? usual : watchable(scenario).find((part) => part.name === name),
  };
}

const partsOfServices = (gives: string, { services = {} }: Scenario): Part[] =>
  Object.entries(services).flatMap(([service, spec]) =>
    listsOf(spec)
      .flat()
      .flatMap((step) =>
        step.part === gives || (step.part !== undefined && memberId(service, step.part) === gives)
          ? { service, step }
          : [],
      ),
  );

/** Rungs with the same key are given back in the reverse order of the file. */
export const orderOf = ({ watched }: RungPlan): string | undefined =>
  watched && `${watched.kind} ${watched.name}`;

/** The scenario with the work that is left once its rungs are taken: those that a run has taken, or without a run all. */
export function withoutPartsGivenUp(scenario: Scenario, run?: Pick<Result, "ladder">): Scenario {
  const rungs = scenario.ladder.rungs.filter(
    (rung, i) => run?.ladder?.[i]?.taken !== 0 && planOfRung(rung, scenario).parts.length > 0,
  );
  if (rungs.length === 0) return scenario;
  const lighter = structuredClone(scenario);
  for (const { step } of rungs.flatMap((rung) => planOfRung(rung, lighter).parts))
    Object.assign(step, { share: 0 });
  return lighter;
}
