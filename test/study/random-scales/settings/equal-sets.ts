/** Many equal sets or shards with overload controls and retries, and the faults that make some of them differ. */
import type { Dice } from "../dice.ts";
import type { Fault } from "../faults.ts";
import type { Outline, Section } from "../outline.ts";
import { perSecond, whole } from "../values.ts";
import type { Draft, Settings } from "./settings.ts";

/** Each set or shard is then about as large as in the other systems. */
const SIZE = 3;

export const EQUAL_SETS: Settings = {
  name: "equal sets",
  share: 0.15,
  wishes({ chance, pick }) {
    if (chance(0.3)) return { sets: false, api: true, size: SIZE };
    const regions = chance(0.3);
    return { sets: true, regions, size: SIZE, setsInRegion: regions ? pick(4, 6, 8) : pick(8, 12, 16) };
  },
  add(draft, dice) {
    if (draft.outline.has.sets) addToSets(draft, dice);
    else if (draft.outline.has.api) addShards(draft, dice);
  },
};

function addToSets({ outline, sections, faults }: Draft, dice: Dice): void {
  const { chance, pick } = dice;
  const sets = sections.sets as Section;
  const web = serviceIn(sections, "web");
  const joining = !outline.has.item && chance(0.2) ? 2 : 0;
  if (joining > 0) sets.joins = [{ at: pick("12s", "25s"), count: joining }];
  sets.health = { ...(sets.health as Section), maskedMax: pick("25%", "50%") };
  const serversOfSet = whole(outline.servers.web / outline.sets);
  web.servers = serversOfSet * (outline.sets + joining);
  const busiestRps = (outline.buysOfSetRps / outline.buysRps) * (outline.looksRps + outline.buysRps);
  if (chance(0.6)) web.overload = controlOf(dice, busiestRps / serversOfSet);
  const set = `set-0${pick(0, 2, 3)}`;
  const fault = pick(
    { kind: "setDatabaseDown", set, hangs: chance(0.5) },
    { kind: "slowDatabase", set, factor: pick(3, 10) },
    { kind: "grayService", service: "web", cell: set, ...pick({ slower: 2 }, { silent: "100%" }) },
    { kind: "loseServers", service: "web", cell: set, servers: 1 },
    LOST_DATA_CENTRE,
  );
  maybeAdd(faults, fault, dice);
}

function addShards({ outline, sections, faults }: Draft, dice: Dice): void {
  const { chance, pick } = dice;
  const api = serviceIn(sections, "api");
  if (api.scaling !== undefined) return;
  const shards = pick(8, 12, 16);
  const servers = shards * whole(outline.servers.api / shards);
  api.shards = shards;
  api.servers = outline.has.regions ? { east: servers } : servers;
  if (chance(0.2)) api.largest = "15%";
  if (chance(0.6)) api.overload = controlOf(dice, peakRpsOf(outline) / servers);
  const calls = serviceIn(sections, "web").calls as Section;
  if (chance(0.5)) calls.api = { ...(calls.api as Section), retries: 1 };
  const gray = { kind: "grayService", service: "api" };
  const fault = pick(
    { ...gray, shard: 3, ...pick({ slower: 3 }, { silent: "30%" }) },
    { ...gray, shards: 2, slower: 2 },
    LOST_DATA_CENTRE,
  );
  maybeAdd(faults, fault, dice);
}

const LOST_DATA_CENTRE = { kind: "loseIdc", idc: "e2" };

const peakRpsOf = ({ looksRps, buysRps }: Outline): number => looksRps + buysRps;

const serviceIn = (sections: Section, name: string): Section =>
  (sections.services as Section)[name] as Section;

/** @param serverRps the peak rate of a server */
const controlOf = ({ pick }: Dice, serverRps: number): Section =>
  pick(
    { kind: "dagor" },
    { kind: "codel", target: pick("5ms", "20ms") },
    {
      kind: "tokenBucket",
      rate: perSecond(Math.max(1, serverRps * pick(0.9, 1.3, 2))),
      burst: pick(20, 100),
    },
  );

/** A system has at most two faults that last. */
function maybeAdd(faults: Fault[], fault: Fault, { between, chance, pick }: Dice): void {
  if (faults.length < 2 && chance(0.7))
    faults.push({
      ...fault,
      name: "of equals",
      at: `${whole(between(14, 32))}s`,
      for: pick("5s", "10s", "15s"),
    });
}
