/** A small, busy service `fraud` that only a few requests reach, so that it has few simulated calls. */
import type { Budget } from "../budgets.ts";
import type { Dice } from "../dice.ts";
import type { Fault } from "../faults.ts";
import type { Outline, Section } from "../outline.ts";
import { perSecond, randomTime, whole } from "../values.ts";
import type { Draft, Settings } from "./settings.ts";

/** What selects its calls: a feature of some requests, a cache's misses, a request type of its own, or one that follows another. */
type Path = "share" | "cache" | "type" | "follower";

interface Side {
  readonly path: Path;
  /** Its shards in each region, or its sets there. */
  readonly shards: number;
  readonly isInSets: boolean;
  /** The peak rate of its busiest shard, and that shard's load. */
  readonly shardRps: number;
  readonly load: number;
  /** Its calls for each request `look`. */
  readonly share: number;
}

interface Sections {
  traffic: { look: Curve; review?: Curve };
  requests: { look: Section; review?: Section };
  services: { web: { does: { look: Section[]; review?: Section[] }; calls: Section }; fraud?: Section };
  partners?: Section;
}

interface Curve {
  background: { rate: string }[];
  rounds: { frames: { rate: string }[] }[];
}

export const SIDE_SERVICES: Settings = {
  name: "side services",
  share: 0.5,
  wishes: () => ({}),
  add(draft, dice) {
    const sections = draft.sections as unknown as Sections;
    const side = sideOf(draft.outline, dice);
    sections.services.fraud = serviceOf(draft, side, dice);
    sections.services.web.calls.fraud = termsOf(side, dice);
    addPath(sections, side, dice);
    draft.budgets.push(...budgetsOf(side));
    if (dice.chance(0.5)) draft.faults.push(faultOf(side, dice));
  },
};

function sideOf({ has, sets, looksRps, eastShare }: Outline, { pick, between, chance }: Dice): Side {
  const isInSets = has.sets && chance(0.6);
  const shards = isInSets ? sets / (has.regions ? 2 : 1) : pick(1, 1, 1, 1, 3);
  const shardRps = Math.min(between(200, 500), (0.5 * looksRps * eastShare) / shards);
  return {
    path: pick("share", "share", "cache", "type", "follower"),
    shards,
    isInSets,
    shardRps,
    load: between(0.5, 1.05),
    share: (shardRps * shards) / eastShare / looksRps,
  };
}

/** Its cores are busy, or its threads, which wait for an external service. */
function serviceOf({ outline, sections }: Draft, side: Side, dice: Dice): Section {
  const { pick, chance } = dice;
  const { shards, isInSets, shardRps, load } = side;
  const isZoned = !isInSets && shards === 1 && chance(0.25);
  const ofShard = isZoned ? outline.dataCentres : pick(2, 3, 4);
  const inRegions = (servers: number) => (outline.has.regions ? { east: servers, west: servers } : servers);
  const service: Section = {
    servers: isInSets ? ofShard * outline.sets : inRegions(ofShard * shards),
    shards: isInSets ? "sets" : shards,
    routing: isZoned ? "sameZone" : undefined,
    queue: pick(20, 100, 1000),
  };
  const msFor = (places: number) => (1000 * load * ofShard * places) / shardRps;
  if (chance(0.2)) {
    const threads = pick(8, 16);
    const bureau = { serviceTime: randomTime(dice, msFor(threads)) };
    sections.partners = { ...(sections.partners as Section), bureau };
    return { ...service, threads, does: [{ call: "bureau" }], calls: { bureau: { timeout: "3s" } } };
  }
  const cores = pick(1, 2);
  if (!isInSets && shards === 1 && chance(0.35)) {
    const [min, max] = [inRegions(ofShard), inRegions(3 * ofShard)];
    service.start = { takes: "5s" };
    service.scaling = { min, max, request: cores, target: pick("60%", "70%") };
  }
  return { ...service, cores, threads: pick(20, 200), does: [{ logic: randomTime(dice, msFor(cores)) }] };
}

function termsOf({ path, share }: Side, { pick }: Dice): Section {
  return {
    timeout: pick("1s", "2s"),
    retries: pick(0, 0, 1),
    cache: path === "cache" ? { hit: shareText(1 - share), entries: pick(2000, 50_000) } : undefined,
    ...pick(
      {},
      {},
      {},
      { pool: pick(2, 10), whenFull: pick("wait", "fail") },
      { breaker: { location: "shared", window: "10s", open: "5s" } },
    ),
  };
}

const shareText = (share: number): string => `${(100 * share).toFixed(2)}%`;

function addPath({ traffic, requests, services }: Sections, { path, share }: Side, { pick }: Dice): void {
  const { does } = services.web;
  const call = { call: "fraud" };
  if (path === "share") does.look.push({ part: "screening", share: shareText(share), does: [call] });
  else if (path === "cache") does.look.push(call);
  else {
    does.review = [call];
    requests.review = { does: [{ call: "web/review" }] };
  }
  if (path === "type") traffic.review = shareOfCurve(traffic.look, share);
  if (path === "follower") {
    const after = pick("2s", { exponential: "1s" }, { exponential: "5s" });
    // biome-ignore lint/suspicious/noThenProperty: a key of scenario files
    requests.look.then = [{ request: "review", share: shareText(share), after }];
  }
}

function shareOfCurve(whole: Curve, share: number): Curve {
  const curve = structuredClone(whole);
  for (const point of [...curve.background, ...curve.rounds.flatMap(({ frames }) => frames)])
    point.rate = perSecond(share * Number.parseFloat(point.rate));
  return curve;
}

function budgetsOf({ path }: Side): Budget[] {
  const busy: Budget = {
    id: "fraud-busy",
    figure: "utilisation",
    of: "services",
    parts: ["fraud"],
    max: "90%",
  };
  if (path === "share" || path === "cache") return [busy];
  return [
    busy,
    { id: "reviews", figure: "availability", steps: ["review"], min: "95%" },
    { id: "review-p90", figure: "latency", step: "review", errors: "ignore", quantile: "90%", max: "1s" },
  ];
}

function faultOf({ path }: Side, { pick, between }: Dice): Fault {
  const gray = { kind: "grayService", service: "fraud" };
  const purge = { kind: "loseCallCache", service: "web", share: pick("3%", "100%") };
  const fault = pick(
    { ...gray, slower: pick(1.3, 2) },
    { ...gray, failures: "20%" },
    { ...gray, frozen: true },
    { kind: "loseServers", service: "fraud", servers: 1 },
    ...(path === "cache" ? [purge, purge, purge] : []),
  );
  return {
    ...(fault as Fault),
    name: "side fault",
    at: `${whole(between(14, 32))}s`,
    for: pick("2s", "15s"),
  };
}
