/** Small stations: limits on connections, hot rows with stock, external services with small limits, and replicas that apply slowly. */
import type { Dice } from "../dice.ts";
import type { Section } from "../outline.ts";
import { percent, perSecond, randomTime, whole } from "../values.ts";
import type { Draft, Settings } from "./settings.ts";

interface Web {
  readonly does: Record<"look" | "buy", Section[]>;
  readonly calls: Record<string, Section>;
}

function sectionOf({ sections }: Draft, name: string): Record<string, Section> {
  sections[name] ??= {};
  return sections[name] as Record<string, Section>;
}

const webOf = (draft: Draft) => sectionOf(draft, "services").web as unknown as Web;

export const STATIONS: Settings = {
  name: "small stations",
  share: 0.6,
  wishes: ({ pick }) => pick({ sets: false, db: true }, { sets: true, item: true }, { partner: true }),
  add(draft, dice) {
    const { has } = draft.outline;
    if (has.db) limitDatabase(draft, dice);
    else if (dice.chance(0.5)) addStore(draft, dice);
    if (has.item) heatRows(draft, dice);
    if (has.partner) addSmallPartner(draft, dice);
    if (has.sets && dice.chance(0.3))
      Object.assign(sectionOf(draft, "sets").storage ?? {}, {
        applyRate: dice.pick("2k/s", "5k/s", "20k/s"),
      });
  },
};

function addFault(
  { faults }: Draft,
  { pick, between }: Dice,
  name: string,
  fault: Section & { kind: string },
) {
  faults.push({ ...fault, name, at: `${whole(between(14, 32))}s`, for: pick("5s", "10s", "15s") });
}

/** Gives `web` its pool to a callee, if any, and returns a limit on connections that goes with it. */
function connect(draft: Draft, dice: Dice, callee: string): number {
  const { pick } = dice;
  const { calls } = webOf(draft);
  const servers = draft.outline.servers.web;
  const terms = calls[callee] ?? { timeout: pick("1s", "2s") };
  calls[callee] = terms;
  const kind = pick("full", "full", "growing", "growing", "oversized", "none", "none");
  if (kind === "none" && terms.pool === undefined) return pick(300, 500, 1000, 2000);
  terms.pool ??= pick(5, 10, 10, 20);
  terms.whenFull ??= "wait";
  if (terms.whenFull === "wait" && dice.chance(0.5)) terms.poolTimeout ??= "500ms";
  const all = servers * Number(terms.pool);
  if (kind === "growing") terms.poolMin ??= pick(0, 1, 2);
  const share = { growing: pick(0.5, 0.8), oversized: 0.9 }[kind as string] ?? pick(1.1, 1.5, 2.5);
  return 50 * Math.ceil((share * all) / 50);
}

function limitDatabase(draft: Draft, dice: Dice): void {
  Object.assign(sectionOf(draft, "databases").db ?? {}, { maxConnections: connect(draft, dice, "db") });
  const trouble = dice.pick({ slower: 5 }, { delay: "300ms" }, { delay: "3s" });
  if (dice.chance(0.35))
    addFault(draft, dice, "slow queries", { kind: "grayService", service: "db", ...trouble });
}

/** A sharded database, which every look reads. */
function addStore(draft: Draft, dice: Dice): void {
  const { looksRps, has } = draft.outline;
  const shards = dice.pick(2, 4);
  const cores = dice.pick(8, 16);
  const workMs = (1000 * dice.between(0.2, 0.6) * shards * cores) / looksRps;
  webOf(draft).does.look.push({ call: "store" });
  sectionOf(draft, "services").store = {
    is: "database",
    shards,
    servers: shards * (has.regions ? 2 : 1),
    threads: "none",
    cores,
    maxConnections: connect(draft, dice, "store"),
    does: [{ logic: randomTime(dice, workMs) }],
  };
  const fault = { kind: "grayService", service: "store", shard: 1, slower: dice.pick(3, 10) };
  if (dice.chance(0.35)) addFault(draft, dice, "slow shard", fault);
}

/** A few rows get much of the spike, and may sell out. */
function heatRows(draft: Draft, dice: Dice): void {
  const { buysRps, sets } = draft.outline;
  const count = dice.pick(1, sets, 4 * sets);
  const share = dice.pick(0.1, 0.3, 0.6);
  const rowRps = (share * buysRps) / count;
  const load = dice.pick(0.4, 0.6, 0.75, 0.9, 1.15);
  sectionOf(draft, "items").seat = {
    count: 100 * sets,
    stock: dice.pick("1M", whole(Math.max(500, 25 * rowRps))),
    hot: { count, share: percent(share) },
    turn: dice.chance(0.75) ? randomTime(dice, Math.min(30, (1000 * load) / rowRps)) : undefined,
  };
}

/** Some purchases need a second external service, whose limits are just large enough, or nearly so. */
function addSmallPartner(draft: Draft, dice: Dice): void {
  const { pick } = dice;
  const share = pick(0.1, 0.3, 1);
  const meanMs = pick(50, 150, 400);
  const capacityRps = (share * draft.outline.buysRps) / pick(0.2, 0.4, 0.6, 0.7, 0.85, 1.2);
  const connections = whole((capacityRps * meanMs) / 1000);
  const limit = perSecond(capacityRps);
  sectionOf(draft, "partners").checker = {
    serviceTime: randomTime(dice, meanMs),
    timeout: pick("2s", "5s"),
    whenFull: pick("wait", "refuse"),
    ...pick({ connections }, { connections }, { limit }, { limit, burst: pick(10, 50) }),
  };
  const { does, calls } = webOf(draft);
  does.buy.push({ part: "check", share: percent(share), does: [{ call: "checker" }] });
  calls.checker = { timeout: "3s", retries: pick(0, 0, 1) };
  const trouble = pick({ slower: 3 }, { delay: "1s" }, { silent: "10%" }, { silent: "100%" });
  if (dice.chance(0.5))
    addFault(draft, dice, "slow checks", { kind: "grayPartner", partner: "checker", ...trouble });
}
