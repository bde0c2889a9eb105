/** Which links of carriers a purchase enlarges. Plans, fixes and the survey all get them here. */
import { extent, max } from "d3-array";
import { isMemberNamed } from "../../../result/component-id.ts";
import { areEquallyBusy, type Headroom, offeredLoad } from "../../../result/parts/headroom.ts";
import { CARRIER_LINKS } from "../../../result/parts/kinds.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import type { Scenario } from "../../scenario.ts";
import { carrierLinkKey, isUndescribed, type Way } from "../../undescribed-sizes.ts";

/** One direction of some carriers, whose bandwidth a key sets in all regions. */
export interface CarrierLinks {
  readonly way: Way;
  readonly bandwidth: number;
  readonly carriers: readonly string[];
  /** Whether the carriers share the key, instead of one carrier having a link of its own. */
  readonly isCommon: boolean;
}

/** The work that comes to a resource, as a share of its capacity. A congested link may be hardly busier than others, but it loses messages. */
export interface ResourceLoad {
  readonly resource: ResourceId;
  readonly load: number;
}

export const resourceLoads = (rooms: readonly Headroom[]): ResourceLoad[] =>
  rooms.map((room) => ({ resource: room.load, load: offeredLoad(room) }));

/**
 * The links of one direction that can be bought. Carriers without a link of their own grow together if they are equally busy. Otherwise
 * each is bought alone, so that one congested carrier does not enlarge the others.
 *
 * @param loads without any, the carriers count as equally busy
 */
export function linksToBuy(scenario: Scenario, way: Way, loads: readonly ResourceLoad[]): CarrierLinks[] {
  const { carriers } = scenario;
  const link = `${way}link` as const;
  const single = (id: string, bandwidth: number) => ({ way, bandwidth, carriers: [id], isCommon: false });
  const ofWay = loads.filter(({ resource }) => resource.kind.larger.includes(CARRIER_LINKS[way].common));
  const demandOf = (id: string) =>
    max(ofWay, ({ resource, load }) => (isMemberNamed(resource.part, id) ? load : 0)) ?? 0;

  const ownLinks = carriers.entries.flatMap((entry) =>
    entry[link] === undefined ? [] : single(entry.id, entry[link].bandwidth),
  );
  const sharing = carriers.entries.filter((entry) => entry[link] === undefined).map(({ id }) => id);
  if (sharing.length === 0 || isUndescribed(scenario, carrierLinkKey(way))) return ownLinks;
  const { bandwidth } = carriers[link];
  const [idlest = 0, busiest = 0] = extent(sharing, demandOf);
  if (areEquallyBusy(idlest, busiest))
    return [...ownLinks, { way, bandwidth, carriers: sharing, isCommon: true }];
  return [...ownLinks, ...sharing.map((id) => single(id, bandwidth))];
}

/** The scenario with a bandwidth for some links. A carrier that gets a link of its own keeps its buffer. */
export function withBandwidth(scenario: Scenario, links: CarrierLinks, bandwidth: number): Scenario {
  const { carriers } = scenario;
  const link = `${links.way}link` as const;
  if (links.isCommon)
    return { ...scenario, carriers: { ...carriers, [link]: { ...carriers[link], bandwidth } } };
  const entries = carriers.entries.map((entry) =>
    links.carriers.includes(entry.id)
      ? { ...entry, [link]: { ...(entry[link] ?? carriers[link]), bandwidth } }
      : entry,
  );
  return { ...scenario, carriers: { ...carriers, entries } };
}
