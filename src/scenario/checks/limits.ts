import { contradiction, type Finding, type KeyPath, listedNames } from "../finding.ts";
import { setCount } from "../names.ts";
import type { Overload } from "../parts/overload.ts";
import { CONSUMERS_MAX, queuesByName } from "../parts/queues.ts";
import { PLACES_MAX } from "../parts/regions.ts";
import { drainMs } from "../patience.ts";
import { orderOf, planOfRung } from "../rungs.ts";
import type { Scenario } from "../scenario.ts";
import type { Price } from "../units/price.ts";
import { duration, NO_LIMIT } from "../units/unit.ts";
import { valuesPerMs } from "./result-size.ts";

const DAY_MS = 86_400_000;
const RUN_MAX_MS = 7 * DAY_MS;
const SETS_MAX = 1000;
/** Values in all series of a result. Each takes up to 4.3 bytes of result.json, and V8's longest string has 537 MB. */
const VALUES_MAX = 120e6;
const HOUR_MS = 3_600_000;

/** Limits that depend on several values. */
export function checkLimits(scenario: Scenario): Finding[] {
  return [
    ...checkRun(scenario),
    ...checkSize(scenario),
    ...checkConsumers(scenario),
    ...checkStorage(scenario),
    ...checkPackets(scenario),
    ...checkSets(scenario),
    ...checkJoins(scenario),
    ...checkLadder(scenario),
  ];
}

function checkRun({ run }: Scenario): Finding[] {
  const uses = [["run", "from"]];
  if (run.to <= 0) return [contradiction(["run", "to"], "an end after run.from", uses)];
  const begin =
    run.begin >= 0 && run.begin < run.to
      ? []
      : [contradiction(["run", "begin"], "a time between run.from and run.to", [...uses, ["run", "to"]])];
  if (run.to <= RUN_MAX_MS) return begin;
  return [...begin, contradiction(["run", "to"], `a run of at most ${duration.print(RUN_MAX_MS)}`, uses)];
}

function checkSize(scenario: Scenario): Finding[] {
  const { run } = scenario;
  const longestMs = VALUES_MAX / valuesPerMs(scenario) - drainMs(scenario);
  if (run.to > RUN_MAX_MS || run.to - run.begin <= longestMs) return [];
  const unitMs = longestMs > 10 * HOUR_MS ? HOUR_MS : 60_000;
  const length =
    longestMs < unitMs
      ? "a shorter run.drain"
      : `a run of at most ${duration.print(Math.floor(longestMs / unitMs) * unitMs)}`;
  const expected = `${length}, or fewer request types, sets and services, because a larger result cannot be stored`;
  return [
    contradiction(["run", "to"], expected, [
      ["sets", "count"],
      ["run", "drain"],
    ]),
  ];
}

/** A queue that all sets share may have as many consumers as their own queues would have together. */
function checkConsumers(scenario: Scenario): Finding[] {
  const { queues, actions, switches = [] } = scenario;
  return [...queuesByName(queues)].flatMap(([name, { consumers, spareConsumers = 0, isShared }]) => {
    const max = CONSUMERS_MAX * (isShared ? setCount(scenario) : 1);
    const check = (count: number, path: KeyPath) =>
      count <= max || count === NO_LIMIT
        ? []
        : [
            contradiction(path, `at most ${max} consumers, ${CONSUMERS_MAX} for each set`, [
              ["sets", "count"],
            ]),
          ];
    const ofChanges = Object.entries({ actions, switches }).flatMap(([key, changes]) =>
      changes.flatMap(({ set, to }, i) =>
        set === `queues.${name}.consumers` ? check(Number(to), [key, i, "to"]) : [],
      ),
    );
    return [
      ...(isShared ? check(consumers + spareConsumers, ["queues", name, "consumers", "all"]) : []),
      ...ofChanges,
    ];
  });
}

export function checkPlaces({ regions }: Scenario): Finding[] {
  const places = regions.reduce((sum, { campuses }) => sum + 1 + campuses.length, 0);
  if (places <= PLACES_MAX) return [];
  return [
    contradiction(
      ["regions"],
      `at most ${PLACES_MAX} regions and data centres together`,
      [],
      `${places} of them`,
    ),
  ];
}

function checkStorage({ sets }: Scenario): Finding[] {
  const { replicas, placement, regions, read, hedge, mode, ackTimeout, applyRate } = sets.storage;
  const uses = [["sets", "storage", "replicas"]];
  const at = (key: string) => ["sets", "storage", key];
  return [
    ...(["write", "read"] as const).flatMap((key) =>
      sets.storage[key] <= replicas ? [] : [contradiction(at(key), `at most the ${replicas} replicas`, uses)],
    ),
    ...(placement === undefined || placement.length === replicas
      ? []
      : [contradiction(at("placement"), `a place for each of the ${replicas} replicas`, uses)]),
    ...(regions === undefined || (placement !== undefined && regions.length === replicas)
      ? []
      : [
          contradiction(at("regions"), `a placement, and a region for each of the ${replicas} replicas`, [
            at("placement"),
          ]),
        ]),
    ...(ackTimeout === undefined || mode === "leader"
      ? []
      : [contradiction(at("ackTimeout"), "mode: leader, whose primary waits for replicas", [at("mode")])]),
    ...(applyRate === undefined || (mode === "leader" && replicas > 1)
      ? []
      : [
          contradiction(
            at("applyRate"),
            "mode: leader and at least 2 replicas, which apply the primary's writes",
            [at("mode"), at("replicas")],
          ),
        ]),
    ...(hedge === undefined || (read === 1 && mode === "leader")
      ? []
      : [
          contradiction(at("hedge"), "no hedge: a read already queries several replicas", [
            at("read"),
            at("mode"),
          ]),
        ]),
  ];
}

function checkPackets({ packets }: Scenario): Finding[] {
  return (["won", "personal"] as const).flatMap((kind) => {
    const fewest = Math.min(...packets[kind].shares.map(({ shares }) => shares));
    if (packets[kind].kept <= fewest) return [];
    return [
      contradiction(["packets", kind, "kept"], `at most the ${fewest} shares of the smallest packet`, [
        ["packets", kind, "shares"],
      ]),
    ];
  });
}

/** Each region needs a set to create orders. */
function checkSets({ sets, regions }: Scenario): Finding[] {
  const homes = regions.filter(({ orders }) => orders === undefined);
  const { in: listed } = sets;
  const misplaced = listed === undefined ? [] : checkPlacesOfSets(listed, regions);
  if (misplaced.length > 0) return misplaced;
  const firstTurns = homes.map(({ campuses }, i) => listed?.findIndex((one) => campuses.includes(one)) ?? i);
  const least = Math.max(-1, ...firstTurns) + 1;
  if (sets.count >= least) return [];
  const expected = `at least ${least}: each region needs a set${listed === undefined ? "" : ", and sets follow the order of sets.in"}`;
  return [contradiction(["sets", "count"], expected, [["regions"], ["sets", "in"]])];
}

/** `sets.in` must name each region that takes its own orders, and no other region. */
function checkPlacesOfSets(listed: readonly string[], regions: Scenario["regions"]): Finding[] {
  const path = ["sets", "in"];
  return regions.flatMap(({ id, orders, campuses }) => {
    const first = listed.findIndex((campus) => campuses.includes(campus));
    if (orders === undefined) {
      const expected = `a data centre of ${id}, too (${listedNames(campuses)}): each region needs a set`;
      return first < 0 ? contradiction(path, expected, [["regions"]], `no set in ${id}`) : [];
    }
    const expected = `a data centre outside ${id}, which has no sets, because its \`orders\` go to ${orders}`;
    return first < 0 ? [] : contradiction([...path, first], expected, [["regions"]]);
  });
}

/** Sets must join within the run and in order, and an order's number only has space for `SETS_MAX` sets. */
function checkJoins({ sets, run }: Scenario): Finding[] {
  const at = (i: number) => ["sets", "joins", i, "at"];
  const times = sets.joins.flatMap((join, i): Finding[] => {
    if (join.at <= 0 || join.at >= run.to)
      return [contradiction(at(i), "a time between run.from and run.to", [["run"]])];
    const previous = sets.joins[i - 1];
    if (previous === undefined || previous.at <= join.at) return [];
    return [contradiction(at(i), "a time not before the previous join", [at(i - 1)])];
  });
  const all = setCount({ sets });
  if (all <= SETS_MAX) return times;
  return [...times, contradiction(["sets", "joins"], `at most ${SETS_MAX} sets in all`, [["sets", "count"]])];
}

type Rungs = Scenario["ladder"]["rungs"] | Scenario["ladder"]["access"]["rungs"];

/** Levels of rungs that watch the same load must rise, and each rung must be lifted at a lower load than it is applied. */
function checkLadder(scenario: Scenario): Finding[] {
  const { ladder } = scenario;
  const orders = ladder.rungs.map((rung) => orderOf(planOfRung(rung, scenario)));
  return [
    ...checkRungs(ladder.rungs, ["ladder", "rungs"], orders),
    ...checkRungs(ladder.access.rungs, ["ladder", "access", "rungs"]),
  ];
}

function checkRungs(rungs: Rungs, path: KeyPath, orders: readonly (string | undefined)[] = []): Finding[] {
  const findings = rungs.flatMap((rung, i): Finding[] => {
    const at = [...path, i];
    const before = rungs.findLastIndex(
      ({ on }, other) => on !== undefined && other < i && orders[other] === orders[i],
    );
    const previous = rungs[before]?.on;
    const rising =
      previous === undefined || rung.on === undefined || previous <= rung.on
        ? []
        : [
            contradiction([...at, "on"], "at least the level of the previous degradation rule", [
              [...path, before, "on"],
            ]),
          ];
    return [
      ...rising,
      ...checkUtilisations(rung, at),
      ...rung.also.flatMap((trigger, j) => hysteresis(trigger, [...at, "also", j])),
    ];
  });
  const saved = rungs.reduce((sum, { saves }) => sum + saves, 0);
  if (saved < 1) return findings;
  const uses = rungs.map((_, i) => [...path, i, "saves"]);
  return [...findings, contradiction(path, "degradation rules that save less than 100% together", uses)];
}

/** A rung has both thresholds of utilisation, or other triggers instead. */
function checkUtilisations({ on, off, also }: Rungs[number], at: KeyPath): Finding[] {
  if (on !== undefined && off !== undefined) return hysteresis({ on, off }, at);
  const hasNeither = on === undefined && off === undefined;
  if (hasNeither && also.length > 0) return [];
  const expected = hasNeither
    ? "utilisations for `on` and `off`, such as 80% and 60%, or a trigger in `also`"
    : "a utilisation, because a degradation rule needs both `on` and `off`, or neither";
  return [contradiction([...at, on === undefined ? "on" : "off"], expected, [], "nothing")];
}

function hysteresis({ on, off }: { on: number; off: number }, at: KeyPath): Finding[] {
  return off < on ? [] : [contradiction([...at, "off"], "a level below that of `on`", [[...at, "on"]])];
}

/** The initial value of an adaptive limit must be between its bounds. */
export function checkOverload(overload: Overload, at: KeyPath): Finding[] {
  if (overload.kind !== "adaptiveLimit") return [];
  const { min, initial, max } = overload;
  const uses = [
    [...at, "min"],
    [...at, "max"],
  ];
  return initial < min || initial > max
    ? [contradiction([...at, "initial"], `a limit from min ${min} to max ${max}`, uses)]
    : [];
}

/** All prices must be in the same currency and for the same period, so that they can be added up. */
export function checkPrices(prices: readonly { path: KeyPath; price: Price | undefined }[]): Finding[] {
  const [first, ...others] = prices.flatMap(({ path, price }) =>
    price === undefined ? [] : [{ path, price }],
  );
  if (first === undefined) return [];
  return others
    .filter(({ price }) => price.unit !== first.price.unit)
    .map(({ path }) =>
      contradiction(path, `a price in ${first.price.unit}, like the first price`, [first.path]),
    );
}
