import { sum } from "d3-array";
import { SHAKE } from "../../model/base/step.ts";
import { LINE_USES } from "../../model/lines/line.ts";
import { times, totalOf } from "../../model/measure/totals.ts";
import type { ShowingCounts } from "../../model/red-packets/showings.ts";
import type { EdgeSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { directionId } from "../../result/component-id.ts";
import type { Result } from "../../result/result.ts";
import { perStep } from "./collect-steps.ts";

type Network = NonNullable<Result["network"]>;
type Series = Result["series"]["parts"];

/** Bytes and losses of each line over the whole run, all switches of routes, and the hops that requests needed. */
export function collectNetwork(world: WorldSnapshot, parts: Series): Network {
  const campuses = campusesOf(world);
  return {
    lines: linesOf(world, parts),
    routes: routesOf(world),
    ...(campuses.length > 0 ? { campuses } : {}),
    ...connectionsOf(world),
    ...showingsOf(world),
    chain: chainOf(world),
  };
}

/** Campuses that were cut off and lost messages. */
function campusesOf({ edges, params }: WorldSnapshot): NonNullable<Network["campuses"]> {
  return params.plan.idcs.flatMap(({ id }, campus) => {
    const calls = params.k * sum(edges, ({ gate }) => gate?.lostCalls[edges.length + campus]);
    const answers = params.k * sum(edges, ({ gate }) => gate?.lostAnswers[edges.length + campus]);
    return calls + answers > 0 ? [{ id, lost: { calls, answers } }] : [];
  });
}

function connectionsOf({ counts, params }: WorldSnapshot): Pick<Network, "connections"> {
  const all = counts.flatMap(({ edge }) => edge?.connections ?? []);
  return all.length === 0 ? {} : { connections: times(params.k, totalOf(all)) };
}

function showingsOf({ edges, params }: WorldSnapshot): { showings?: NonNullable<Network["showings"]> } {
  const all = edges.flatMap(({ showings }) => showings?.counts ?? []);
  if (all.length === 0) return {};
  const total = (name: keyof ShowingCounts) => params.k * all.reduce((sum, counts) => sum + counts[name], 0);
  return {
    showings: {
      sent: total("sent"),
      again: total("again"),
      shown: total("shown"),
      twice: total("twice"),
      givenUp: total("givenUp"),
      unseen: total("unseen"),
    },
  };
}

function chainOf({ edges, params }: WorldSnapshot): Network["chain"] {
  return perStep(params.steps, (step) => {
    const total = (countOf: (edge: EdgeSnapshot) => number) =>
      params.k * edges.reduce((sum, edge) => sum + countOf(edge), 0);
    return {
      requests: total(
        (edge) => (edge.chain.requests[step] as number) + (step === SHAKE ? edge.shakesTaken : 0),
      ),
      roundTrips: total((edge) => edge.chain.roundTrips[step] as number),
      hops: total((edge) => edge.chain.hops[step] as number),
      lineMessages: total((edge) => edge.chain.lineMessages[step] as number),
      lineBytes: total((edge) => edge.chain.lineBytes[step] as number),
    };
  });
}

/** Uses the totals of each line, because the series lack the time before their first and after their last window. */
function linesOf({ edges, params }: WorldSnapshot, series: Series): Network["lines"] {
  const { k, scenario } = params;
  return edges.flatMap((edge) =>
    edge.ways.flatMap((way, to) =>
      (way?.lines ?? []).map((line, i) => {
        const id = directionId(way?.names[i] ?? "", edge.name, scenario.regions[to]?.id ?? "");
        const metrics = series.lines?.[id] ?? {};
        const bytes = LINE_USES.flatMap((use, at) =>
          metrics[`${use}BytesPerS`] === undefined ? [] : [[use, k * (line.bytesFor[at] as number)] as const],
        );
        const { lostByFull, lostByLoss, lostByCut, lostInFlight } = line;
        return {
          id,
          peakUtilisation: (metrics.utilisation ?? []).reduce<number>(
            (most, value) => Math.max(most, value ?? 0),
            0,
          ),
          bytes: Object.fromEntries(bytes),
          lost: {
            full: k * lostByFull,
            loss: k * lostByLoss,
            cut: k * (lostByCut - lostInFlight),
            inFlight: k * lostInFlight,
          },
        };
      }),
    ),
  );
}

function routesOf(world: WorldSnapshot): Network["routes"] {
  const { k, scenario } = world.params;
  return world.edges.flatMap((edge) =>
    edge.ways.flatMap((way, to) => {
      if (way === undefined) return [];
      const { route } = way;
      const id = directionId(route.name, edge.name, scenario.regions[to]?.id ?? "");
      const real = (counts: Float64Array) => k * (counts[to] as number);
      const ofTcp = scenario.network.resend === "tcp" && {
        resent: real(edge.resent),
        givenUp: real(edge.givenUp),
      };
      return [{ id, switches: route.switches, unsent: real(edge.unsent), ...ofTcp }];
    }),
  );
}
