import { contradiction, type Finding, type KeyPath } from "../finding.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { Scenario } from "../scenario.ts";
import { share } from "../units/unit.ts";
import { checkActions } from "./actions.ts";
import { checkBudgets } from "./budgets.ts";
import { checkCells } from "./cells.ts";
import { checkDatabases } from "./databases.ts";
import { checkFaults } from "./faults.ts";
import { checkLimits, checkOverload, checkPlaces, checkPrices } from "./limits.ts";
import { checkLines } from "./lines.ts";
import { checkNamedShards } from "./named-shards.ts";
import { checkQueueBrokers } from "./queue-brokers.ts";
import { checkQueuePlaces } from "./queue-places.ts";
import { checkQueueScaling } from "./queue-scaling.ts";
import { checkDefaults, checkRequests } from "./requests.ts";
import { checkOwnRungs } from "./rungs.ts";
import { checkServers } from "./servers.ts";
import { checkServices } from "./services.ts";
import { checkStepCalls } from "./step-calls.ts";
import { checkTraffic } from "./traffic.ts";
import { checkWords } from "./words.ts";

/** Errors in a scenario whose single values are valid: wrong sums, times in the wrong order, parts that do not fit together. */
export function checkScenario(scenario: Scenario): Finding[] {
  // Without `defaults`, further errors may only follow from the wrong default values.
  const withoutDefaults = checkDefaults(scenario);
  if (withoutDefaults.length > 0) return withoutDefaults;
  // Too many regions get no lines, and other checks would take long for all their pairs.
  const tooMany = checkPlaces(scenario);
  if (tooMany.length > 0) return tooMany;
  return [
    ...checkIdentifiers(scenario),
    ...checkShares(scenario),
    ...checkOrders(scenario),
    ...checkChain(scenario),
    ...checkLines(scenario),
    ...checkBreakers(scenario),
    ...checkLimits(scenario),
    ...checkServers(scenario),
    ...checkCarriers(scenario),
    ...checkTraffic(scenario),
    ...checkRequests(scenario),
    ...checkServices(scenario),
    ...checkDatabases(scenario),
    ...checkNamedShards(scenario),
    ...checkCells(scenario),
    ...checkOwnRungs(scenario),
    ...checkQueuePlaces(scenario),
    ...checkQueueBrokers(scenario),
    ...checkQueueScaling(scenario),
    ...checkStepCalls(scenario),
    ...checkFaults(scenario),
    ...checkActions(scenario),
    ...checkOverload(scenario.access.overload, ["access", "overload"]),
    ...checkOverload(scenario.sets.logic.overload, ["sets", "logic", "overload"]),
    ...checkBudgets(scenario),
    ...checkWords(scenario),
    ...checkPrices([
      ...Object.entries(scenario.costs ?? {}).map(([key, price]) => ({ path: ["costs", key], price })),
      ...Object.entries(scenario.services ?? {}).map(([name, { price }]) => ({
        path: ["services", name, "price"],
        price,
      })),
    ]),
  ];
}

/** Parts of a kind must have different names, because other keys refer to them by name. */
function checkIdentifiers(scenario: Scenario): Finding[] {
  const { regions, carriers, lines, routes, ladder, traffic, budgets } = scenario;
  return [
    ...repeated(regions.map(({ id }, i) => ({ name: id, path: ["regions", i, "id"] }))),
    ...repeated(
      regions.flatMap(({ campuses }, i) =>
        campuses.map((name, j) => ({ name, path: ["regions", i, "campuses", j] })),
      ),
    ),
    ...repeated(carriers.entries.map(({ id }, i) => ({ name: id, path: ["carriers", "entries", i, "id"] }))),
    ...repeated(lines.map(({ id }, i) => ({ name: id, path: ["lines", i, "id"] }))),
    ...repeated(routes.map(({ id }, i) => ({ name: id, path: ["routes", i, "id"] }))),
    ...repeated(budgets.map(({ id }, i) => ({ name: id, path: ["budgets", i, "id"] }))),
    ...repeated([
      ...ladder.rungs.map(({ name }, i) => ({ name, path: ["ladder", "rungs", i, "name"] })),
      ...ladder.access.rungs.map(({ name }, i) => ({ name, path: ["ladder", "access", "rungs", i, "name"] })),
    ]),
    ...repeated(
      ladder.access.rungs.map(({ gives }, i) => ({
        name: gives,
        path: ["ladder", "access", "rungs", i, "gives"],
      })),
    ),
    ...repeated(ladder.rungs.map(({ gives }, i) => ({ name: gives, path: ["ladder", "rungs", i, "gives"] }))),
    ...curvesOf(traffic).flatMap(([step, { rounds }]) =>
      repeated(rounds.map(({ name }, i) => ({ name, path: ["traffic", step, "rounds", i, "name"] }))),
    ),
  ];
}

function repeated(names: readonly { name: string; path: KeyPath }[]): Finding[] {
  const first = new Map<string, KeyPath>();
  return names.flatMap(({ name, path }): Finding[] => {
    const previous = first.get(name);
    if (previous === undefined) {
      first.set(name, path);
      return [];
    }
    return [{ path, complaint: { kind: "duplicate", expected: "a unique name" }, uses: [previous] }];
  });
}

/** Tolerance for sums of shares: above any rounding error, below any intended difference. */
const TOLERANCE = 1e-9;

/** Shares of a whole must add up to 100%. */
function checkShares(scenario: Scenario): Finding[] {
  const { regions, carriers } = scenario;
  return [
    ...checkSum(
      ["regions"],
      "users",
      regions.map(({ users }, i) => [["regions", i, "users"], users]),
    ),
    ...checkSum(
      ["carriers", "mix"],
      "the mix",
      Object.entries(carriers.mix).map(([type, share]) => [["carriers", "mix", type], share]),
    ),
    ...regions.flatMap(({ mix }, region) =>
      mix === undefined
        ? []
        : checkSum(
            ["regions", region, "mix"],
            "the mix",
            Object.entries(mix).map(([type, share]) => [["regions", region, "mix", type], share]),
          ),
    ),
    ...checkEntries(scenario),
    ...(["wifi", "cellular"] as const).flatMap((type) =>
      checkSum(
        ["carriers", "entries"],
        type,
        carriers.entries.map((entry, i) => [["carriers", "entries", i, type], entry[type]]),
      ),
    ),
  ];
}

/** Each carrier must have users in every region. */
function checkEntries({ regions, carriers }: Scenario): Finding[] {
  const mixes: (readonly [KeyPath, typeof carriers.mix])[] = regions.flatMap(({ mix }, i) =>
    mix === undefined ? [] : [[["regions", i, "mix"], mix]],
  );
  if (mixes.length < regions.length) mixes.unshift([["carriers", "mix"], carriers.mix]);
  return mixes.flatMap(([path, mix]) =>
    carriers.entries.flatMap(({ id, wifi, cellular }, i) => {
      if (wifi * mix.wifi + cellular * (mix["4g"] + mix["3g"] + mix["2g"]) > 0) return [];
      const uses = ["wifi", "cellular"].map((key) => ["carriers", "entries", i, key]);
      return [
        contradiction(
          path,
          `a mix that gives the carrier ${id} some users, or carriers.entries without ${id}`,
          uses,
        ),
      ];
    }),
  );
}

function checkSum(path: KeyPath, what: string, parts: readonly (readonly [KeyPath, number])[]): Finding[] {
  const sum = parts.reduce((total, [, part]) => total + part, 0);
  if (Math.abs(sum - 1) <= TOLERANCE) return [];
  const found = `${what}: ${share.print(Math.round(sum * 1e9) / 1e9) || `${Math.round(sum * 1e9) / 1e7}%`} in all`;
  return [
    contradiction(
      path,
      "shares that add up to 100%",
      parts.map(([at]) => at),
      found,
    ),
  ];
}

/** If more retransmissions than this share are lost again, the model of TCP is no longer valid. */
const LOST_AGAIN_MAX = 0.5;

/** Keyframes of congestion must be in order, and bursts of losses must end. */
function checkCarriers({ carriers }: Scenario): Finding[] {
  const { access, entries } = carriers;
  return [
    ...entries.flatMap(({ evening }, i) => checkEvening(evening, ["carriers", "entries", i, "evening"])),
    ...Object.entries(access).flatMap(([type, access]) => checkBursts(access, ["carriers", "access", type])),
  ];
}

function checkEvening(evening: readonly { at: number }[], path: KeyPath): Finding[] {
  return evening.flatMap(({ at }, i) => {
    const previous = evening[i - 1];
    if (previous === undefined || at > previous.at) return [];
    return [
      contradiction([...path, i, "at"], "a time after the previous keyframe", [[...path, i - 1, "at"]]),
    ];
  });
}

function checkBursts({ bursts, loss }: Scenario["carriers"]["access"]["wifi"], path: KeyPath): Finding[] {
  if (bursts === undefined) return [];
  const { toGood, lossGood, lossBad } = bursts;
  const again = (1 - toGood) * lossBad + toGood * lossGood;
  if (1 - (1 - loss) * (1 - again) <= LOST_AGAIN_MAX) return [];
  const uses = ["toGood", "lossGood", "lossBad"].map((key) => [...path, "bursts", key]);
  const expected =
    "bursts in which at most half of the messages are lost again: a higher toGood or a lower lossBad";
  return [contradiction([...path, "bursts"], expected, [...uses, [...path, "loss"]])];
}

/** A region without sets must send its orders to a region that has sets. */
function checkOrders({ regions }: Scenario): Finding[] {
  return [
    ...checkHomes(regions),
    ...regions.flatMap(({ id, orders }, i): Finding[] => {
      const path: KeyPath = ["regions", i, "orders"];
      if (orders === undefined) return [];
      if (orders === id)
        return [
          contradiction(path, "another region; without this key, the region's own sets take its orders"),
        ];
      const at = regions.findIndex((region) => region.id === orders);
      if (regions[at]?.orders === undefined) return [];
      return [contradiction(path, "a region with sets of its own", [["regions", at, "orders"]])];
    }),
  ];
}

/** Some users must enter in regions with sets, because access servers are distributed in proportion to these users. */
function checkHomes(regions: Scenario["regions"]): Finding[] {
  const homes = regions.flatMap(({ orders }, i) => (orders === undefined ? [i] : []));
  if (homes.length === 0 || homes.some((i) => (regions[i]?.users ?? 0) > 0)) return [];
  const uses = homes.map((i) => ["regions", i, "users"]);
  return [contradiction(["regions"], "some users in a region that has its own sets", uses)];
}

/** `chain.idle` only affects connections that are kept open. */
function checkChain({ chain }: Scenario): Finding[] {
  if (chain.connections === "kept" || chain.idle.kind === "open") return [];
  return [
    contradiction(["chain", "idle"], "`connections: kept`, because only those connections can be idle", [
      ["chain", "connections"],
    ]),
  ];
}

/** Circuit breakers per region need a second region. */
function checkBreakers({ network, regions }: Scenario): Finding[] {
  if (network.breakers?.per !== "region" || regions.length > 1) return [];
  return [
    contradiction(["network", "breakers"], "per: set, because there is no other region", [["regions"]]),
  ];
}
