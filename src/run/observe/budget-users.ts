import type { Latencies } from "../../model/measure/latencies.ts";
import type { RequestCounts } from "../../model/measure/step-counts.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { memberId } from "../../result/component-id.ts";
import { countsOf, latenciesOf } from "../collect/collect-steps.ts";

/** Users that a budget judges together, with their counts and latencies. */
export interface Users {
  /** A region, or a region and a carrier; "" for all users. */
  part: string;
  counts: readonly RequestCounts[];
  latencies: readonly Latencies[];
  /** Group members to whom a packet was not shown, by region. They have drawn no carrier, so each carrier has its `share` of them. */
  unseen: readonly { bySecond: Float64Array; share: number }[];
}

interface UserSelection {
  regions?: readonly string[] | undefined;
  carriers?: readonly string[] | undefined;
  judge: "together" | "worst" | "each" | "eachStep";
}

/** The users of a budget: all together, by region, or by region and carrier. */
export function usersOf({ regions, carriers, judge }: UserSelection, world: WorldSnapshot): Users[] {
  const edges = world.edges.filter(({ name }) => regions === undefined || regions.includes(name));
  const groups = edges.flatMap((edge) => {
    if (carriers === undefined) return [usersOfRegion(edge)];
    return carriers.map((carrier) => usersOfCarrier(edge, carrier, world));
  });
  if (judge === "worst" || judge === "each") return groups;
  return [
    {
      part: "",
      counts: groups.flatMap(({ counts }) => counts),
      latencies: groups.flatMap(({ latencies }) => latencies),
      unseen: groups.flatMap(({ unseen }) => unseen),
    },
  ];
}

/** A region's users, carriers and access servers. */
type Edge = WorldSnapshot["edges"][number];

const usersOfRegion = (edge: Edge): Users => ({
  part: edge.name,
  counts: countsOf(edge, undefined),
  latencies: latenciesOf(edge, undefined),
  unseen: [{ bySecond: edge.unseen, share: 1 }],
});

function usersOfCarrier(edge: Edge, carrier: string, { edges, params }: WorldSnapshot): Users {
  const entry = params.scenario.carriers.entries.findIndex(({ id }) => id === carrier);
  const share = params.plan.entryShare[edges.indexOf(edge)]?.[entry] ?? 0;
  return {
    part: memberId(edge.name, carrier),
    counts: countsOf(edge, [entry]),
    latencies: latenciesOf(edge, [entry]),
    unseen: [{ bySecond: edge.unseen, share }],
  };
}
