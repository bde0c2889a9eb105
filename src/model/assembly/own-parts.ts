import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { openStream } from "../../kernel/random.ts";
import { distributeByShares } from "../../result/distribute.ts";
import { customTraffic } from "../../scenario/parts/traffic.ts";
import { triesForMs } from "../../scenario/patience.ts";
import { hasReplicasAbroad } from "../../scenario/places/locations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { Steps } from "../network/step-function.ts";
import type { PlannedSet } from "../parameters/plan.ts";
import type { OwnParams, WorldParams } from "../parameters/world-params.ts";
import { usersEnteringAt } from "../places/moved-users.ts";
import { IdempotencyStore } from "../requests/custom/idempotency-store.ts";
import { hotIn, rowsIn } from "../requests/custom/item-plan.ts";
import type { OwnData } from "../requests/custom/own-data.ts";
import type { OwnRequestsOptions } from "../requests/custom/own-requests.ts";
import type { Program } from "../requests/custom/program.ts";
import { NONE, REQUEST_VERB_READ } from "../requests/custom/program.ts";
import { Rows } from "../requests/custom/rows.ts";
import type { Database } from "../sets/database.ts";
import type { Slowdowns } from "../sets/slowdowns.ts";
import { Arrivals } from "../traffic/arrivals.ts";
import { makeEntries } from "./edge-parts.ts";
import { curveIn } from "./traffic-curve.ts";

/**
 * Number of pages of a set that requests read repeatedly. A cache that was lost is warm once most of them have been
 * read.
 */
const PAGES = 4096;
/** Minimum time for which the result of a request is remembered [ms]. */
const REMEMBER_MS = 60_000;

/** The data of a set for own requests; undefined without own requests. */
export function makeOwnData(
  { own, seed, k, scenario }: WorldParams,
  { index, name }: PlannedSet,
  database: Database,
  slowdowns: Slowdowns | undefined,
): OwnData | undefined {
  if (own === undefined) return undefined;
  const { program, items } = own;
  const pages = program.verb.includes(REQUEST_VERB_READ) ? Math.max(16, Math.round(PAGES / k)) : 0;
  return {
    database,
    pageMs: new Float64Array(pages),
    backupPageMs: new Float64Array(pages),
    rows: items.map(
      (item) =>
        new Rows(
          item,
          rowsIn(item, index),
          openStream(seed, `${item.name}/${name}`),
          hotIn(item, index),
          slowdowns,
        ),
    ),
    done: makeIdempotencyStores(scenario, program),
  };
}

/** By place of the program: the results that are remembered for retries. */
export const makeIdempotencyStores = (scenario: Scenario, program: Program): IdempotencyStore[] =>
  Array.from(program.request, (request) => {
    // Longer than any client retries.
    const names = request === NONE ? program.requests : program.requests.slice(request, request + 1);
    const triesMs = Math.max(...names.map(({ name }) => triesForMs(scenario, name)));
    return new IdempotencyStore(Math.max(REMEMBER_MS, triesMs));
  });

/** The users of own requests who enter in a region: its own, and those who move there. */
export function makeAskers(
  params: WorldParams,
  region: RegionIndex,
  entries: readonly CarrierEntry[],
): OwnRequestsOptions["askers"] {
  return params.scenario.regions.flatMap(({ users }, home) => {
    const share = usersEnteringAt(params, region, home);
    return home === region || (users > 0 && !share.isConstant)
      ? askersFrom(params, region, entries, home, share)
      : [];
  });
}

/** By region: the sets that its users keep when they move to `host`. They do so if sets have replicas in other regions. */
export function setsOfGuests(
  { scenario, plan }: WorldParams,
  host: number,
): OwnRequestsOptions["setsOfGuests"] {
  if (!hasReplicasAbroad(scenario)) return [];
  return scenario.regions.map((_, home) => {
    const sets = plan.sets.filter((set) => set.region === plan.ordersIn[home] && set.joinsAtMs === 0);
    return home === host || sets.length === 0 ? undefined : sets.map(({ index }) => index);
  });
}

/** One source for each carrier and each request with a curve. Closed clients stay in their own region. */
function askersFrom(
  params: WorldParams,
  region: RegionIndex,
  entries: readonly CarrierEntry[],
  home: number,
  share: Steps,
): OwnRequestsOptions["askers"] {
  const { own, scenario, plan, seed, k } = params;
  const { id, users } = scenario.regions[home];
  const areGuests = home !== region;
  const { program, curves } = own as OwnParams;
  const { load = 1 } = scenario.traffic;
  const userShares = scenario.regions.flatMap(({ users }, home) =>
    plan.entryShare[home].map((share) => users * share),
  );
  const first = plan.entryShare.slice(0, region).reduce((sum, { length }) => sum + length, 0);
  // Guests keep their phones and their carriers.
  const networks = areGuests ? makeEntries(params, home) : entries;
  return program.requests.flatMap(({ name }, request) => {
    const curve = customTraffic(scenario.traffic, name);
    const whole = curves[request];
    if (curve === undefined || whole === undefined) return [];
    const { batch = 1 } = curve;
    const closed = areGuests ? undefined : curve.closed;
    if (whole.segments === 0 && closed === undefined) return [];
    const here = curveIn(scenario, curve, whole, scenario.regions[home], share);
    // At a coarse scale fewer requests arrive at once, and a simulated request stands for several.
    const atOnce = Math.max(1, Math.round(batch / k));
    const clients = distributeByShares(Math.round((load * (closed?.clients ?? 0)) / k), userShares, 0);
    return entries.map((entry, i) => ({
      request,
      entry: i,
      networks: networks[i],
      arrivals: new Arrivals(
        here,
        (users * plan.entryShare[home][i]) / k / atOnce,
        Math.max(1, (k * atOnce) / batch),
      ),
      batch: atOnce,
      home,
      closed: closed && {
        clients: clients[first + i],
        think: compileDistribution(closed.think),
        stream: openStream(seed, `think/${name}/${entry.name}`),
      },
      stream: openStream(seed, `arrivals/${name}/${entry.name}${areGuests ? ` from ${id}` : ""}`),
    }));
  });
}
