import type { Simulation } from "../../kernel/simulation.ts";
import { memberId } from "../../result/component-id.ts";
import { type NamedSetting, namedSetting } from "../../scenario/parts/actions.ts";
import { firstConsumers, type QueueSpec, queuesByName } from "../../scenario/parts/queues.ts";
import type { Action, Scenario } from "../../scenario/scenario.ts";
import type { IdcDistrict } from "../assembly/idc-district.ts";
import type { RegionEdge } from "../assembly/region-edge.ts";
import { preferLine } from "../places/route-ends.ts";
import type { ServiceLink } from "../services/link.ts";
import type { CallSpec } from "../services/plans.ts";
import { followActions } from "./actions-in-force.ts";

/** An operator's action that changes one setting. */
type ActionOn<Setting extends Action["set"]> = Extract<Action, { set: Setting }>;

/**
 * What an action changes in the districts that it affects. `now` is the action in force; undefined if the scenario's
 * value applies again.
 */
interface Effect<One extends Action> {
  atEdge?: (edge: RegionEdge, now: One | undefined, scenario: Scenario, last: One) => void;
  atIdc?: (idc: IdcDistrict, now: One | undefined, scenario: Scenario) => void;
}

/** When an action ends, an autoscaler continues from the present size: earlier numbers say nothing about the present load. */
const beginsNow = (action: Action | undefined, { now }: Simulation): boolean => action?.at === now;

/** Changes the number of a queue's consumers. */
function ofQueue(name: string): Effect<ActionOn<`queues.${string}.consumers`>> {
  return {
    atIdc: (idc, now, { queues }) => {
      const spec = queuesByName(queues).get(name) as QueueSpec;
      if (spec.scaling !== undefined && !beginsNow(now, idc.sim)) return;
      for (const { parts } of idc.cells)
        parts.office.book(name)?.fleet.resize(now?.to ?? firstConsumers(spec));
    },
  };
}

/** Changes how one service calls another, to the terms of the action in force or of the scenario. */
function ofCalls(
  [from = "", to = ""]: readonly string[],
  terms: (now: number | undefined, spec: NonNullable<CallSpec>) => Parameters<ServiceLink["change"]>[0],
): Effect<Action> {
  return {
    atEdge: ({ users }, now, { services = {} }) => {
      const spec = services[from]?.calls[to];
      if (spec !== undefined)
        users.services?.linkOf(from, to)?.change(terms(now?.to as number | undefined, spec));
    },
  };
}

/** Effects on settings of parts that the scenario names. */
const NAMED_EFFECTS: {
  readonly [Pattern in NamedSetting["pattern"]]: (names: readonly string[]) => Effect<Action>;
} = {
  "queues.*.consumers": ([queue = ""]) => ofQueue(queue) as Effect<Action>,
  "requests.*.admit": ([name = ""]) => ({
    atEdge: ({ accessLadder }, now, { requests = {} }) =>
      accessLadder.admitOnly(
        Object.keys(requests).indexOf(name),
        (now?.to as number | undefined) ?? requests[name]?.admit ?? 1,
      ),
  }),
  "services.*.made": ([name = ""]) => ({
    atEdge: ({ users }, now, { services = {} }) =>
      users.services?.make(name, (now?.to as number | undefined) ?? services[name]?.made ?? 1),
  }),
  "partners.*.made": ([name = ""]) => {
    const share = (now: Action | undefined, { partners = {} }: Scenario) =>
      (now?.to as number | undefined) ?? partners[name]?.made ?? 1;
    return {
      atEdge: ({ users }, now, scenario) => users.services?.make(name, share(now, scenario)),
      atIdc: ({ cells }, now, scenario) => {
        for (const [queue, { calls }] of queuesByName(scenario.queues))
          if (calls === name)
            for (const { parts } of cells)
              parts.office.book(queue)?.queue.partner?.make(share(now, scenario));
      },
    };
  },
  "services.*.servers": ([name = ""]) => ({
    atEdge: ({ users, sim }, now, { services = {} }) => {
      if (beginsNow(now, sim) || services[name]?.scaling === undefined)
        users.services?.resize(Object.keys(services).indexOf(name), now?.to as number | undefined);
    },
  }),
  "services.*.does.*.share": ([service, part]) => ({
    atEdge: ({ users }, now) =>
      users.services?.doPart(memberId(service, part), now?.to as number | undefined),
  }),
  "services.*.calls.*.timeout": (names) =>
    ofCalls(names, (now, { timeout = Number.POSITIVE_INFINITY }) => ({ timeoutMs: now ?? timeout })),
  "services.*.calls.*.pool": (names) =>
    ofCalls(names, (now, { pool }) => ({ pool: now ?? (pool as number) })),
  "services.*.calls.*.made": (names) => ofCalls(names, (now, { made }) => ({ madeShare: now ?? made })),
};

/** Effects on all other settings. The compiler requires one for each setting in the scenario's schema. */
const EFFECTS: {
  readonly [Setting in Exclude<
    Action["set"],
    `${"queues" | "services" | "partners" | "requests"}.${string}`
  >]: Effect<ActionOn<Setting>>;
} = {
  "packets.release.rate": {
    atEdge: (edge, now, { packets: { release } }) =>
      edge.access.releaseTimes((now?.to ?? release.rate) / release.rate, edge.sim.now),
  },
  "access.admit": {
    atEdge: (edge, now, { access }) => edge.accessLadder.admit(now?.to ?? access.admit),
  },
  "routes.lines": {
    atEdge: (edge, now, _scenario, last) => preferLine(edge.ways, last.to, now?.to),
  },
  "sets.masked": {
    atEdge: (edge, now, _scenario, last) => edge.maskByHand(last.to, now !== undefined),
  },
  // These need no effect here: `shakeGaps` prepares the shakes, and the ladders take these rungs themselves.
  "population.shakeGap": {},
  "ladder.byHand": {},
};

function effectOf(set: Action["set"]): Effect<Action> {
  const named = namedSetting(set);
  if (named !== undefined) return NAMED_EFFECTS[named.pattern](named.names);
  return EFFECTS[set as keyof typeof EFFECTS] as Effect<Action>;
}

/** Applies operators' actions. Each district changes its own parts, at the same time. */
export function scheduleActions(
  scenario: Scenario,
  edges: readonly RegionEdge[],
  idcs: readonly IdcDistrict[],
) {
  for (const [i, district] of [...edges, ...idcs].entries())
    followActions(scenario, district.schedule, i === 0 ? district.timeline.sink : undefined, (now, last) => {
      const { atEdge, atIdc } = effectOf(last.set);
      const edge = edges[i];
      if (edge === undefined) atIdc?.(idcs[i - edges.length], now, scenario);
      else edge.disturb(() => atEdge?.(edge, now, scenario, last));
    });
}
