/** The decisions about a random system that several sections of its file depend on. */
import { type Dice, diceOf } from "./dice.ts";

/** A section of a scenario file. Keys with the value `undefined` are not written. */
export type Section = Record<string, unknown>;

/** `web` gets all requests, and calls the others. `side` is small, and only purchases call it. */
export type ServiceName = "web" | "api" | "index" | "side";
export type Component = ServiceName | "sets" | "item" | "db" | "partner" | "queue";
type Protection = "none" | "pool" | "breaker" | "overload" | "scaling";

export interface Outline {
  readonly number: number;
  readonly has: Readonly<Record<Component | "regions" | "rule", boolean>>;
  readonly services: readonly ServiceName[];
  readonly servers: Readonly<Record<ServiceName, number>>;
  /** The components that `web` calls. */
  readonly callees: readonly string[];
  /** The utilisation of each component at the peak, without faults. */
  readonly loads: Readonly<Record<Component, number>>;
  readonly protection: Protection;
  /** The service that has the overload control or autoscaler. */
  readonly protectedService: ServiceName;
  /** Peak rates of the two request types. */
  readonly looksRps: number;
  readonly buysRps: number;
  /** Share of the users in the first region. */
  readonly eastShare: number;
  readonly dataCentres: number;
  readonly sets: number;
  /** Peak rate of purchases in the busiest set. */
  readonly buysOfSetRps: number;
}

const SERVICES = ["web", "api", "index", "side"] as const;
const COMPONENTS = [...SERVICES, "sets", "item", "db", "partner", "queue"] as const;

/** Decisions that are not left to chance. */
export type Wishes = Partial<Outline["has"]> & {
  readonly setsInRegion?: number;
  /** A factor on the traffic, and on the servers of large services. */
  readonly size?: number;
};

export function outlineOf(number: number, wishes: Wishes = {}): Outline {
  const dice = diceOf(number, "outline");
  const has = featuresOf(dice, wishes);
  const services = SERVICES.filter((name) => has[name]);
  const protection = dice.pick("none", "none", "none", "pool", "breaker", "overload", "scaling");
  const protectedService = dice.pick(...services);
  const { size = 1 } = wishes;
  const peakRps = size * dice.between(3000, 4600);
  const buysRps = peakRps * dice.pick(0.15, 0.3, 0.5);
  const eastShare = has.regions ? dice.pick(0.5, 0.6, 0.7) : 1;
  const regions = has.regions ? 2 : 1;
  const setsInRegion = wishes.setsInRegion ?? (has.regions ? 2 : dice.pick(2, 3, 4));
  const sets = regions * (has.sets ? setsInRegion : 1);
  // Multiples of twelve divide evenly among sets and data centres.
  const largeService = () => 12 * size * Math.round(dice.between(4, 20));
  return {
    number,
    has,
    services,
    servers: {
      web: largeService(),
      api: largeService(),
      index: largeService(),
      side: dice.pick(3, 4, 6, 12),
    },
    callees: (["api", "index", "side", "db", "partner"] as const).filter((name) => has[name]),
    loads: loadsOf(dice, has),
    protection,
    protectedService,
    looksRps: peakRps - buysRps,
    buysRps,
    eastShare,
    dataCentres: dice.pick(2, 3, 3),
    sets,
    buysOfSetRps: (buysRps * eastShare * regions) / sets,
  };
}

function featuresOf({ chance }: Dice, wishes: Wishes): Outline["has"] {
  const regions = wishes.regions ?? chance(0.3);
  const sets = wishes.sets ?? chance(0.4);
  return {
    regions,
    sets,
    web: true,
    // Calls of `api` are the traffic on the lines.
    api: regions || (wishes.api ?? chance(0.6)),
    index: wishes.index ?? chance(0.25),
    side: wishes.side ?? chance(0.45),
    item: sets && (wishes.item ?? chance(0.35)),
    db: !sets && (wishes.db ?? chance(0.55)),
    partner: wishes.partner ?? chance(0.35),
    queue: wishes.queue ?? chance(0.5),
    rule: wishes.rule ?? chance(0.3),
  };
}

/** One large component may be saturated, and the others have room. The side service is light until a fault hits it. */
function loadsOf({ pick, between }: Dice, has: Outline["has"]): Outline["loads"] {
  const busiest = pick("web", ...COMPONENTS.filter((name) => has[name] && name !== "side"));
  const topLoad = between(0.4, 1.15);
  const loadOf = (name: Component): number => {
    if (name === busiest) return topLoad;
    return name === "side" ? between(0.1, 0.5) : between(0.2, Math.min(topLoad, 0.65));
  };
  return Object.fromEntries(COMPONENTS.map((name) => [name, loadOf(name)])) as Outline["loads"];
}
