import { figureHas, isOn } from "../../../result/figures/budget-figures.ts";
import { limitedQueue } from "../../../result/figures/target.ts";
import type { BudgetAbout } from "../../budgets/budget-on.ts";
import { setsCoveredBy } from "../../budgets/set-databases.ts";
import { accessToItem } from "../../databases/rereads.ts";
import { activeFaults, setNames } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import { campusesOfReplicas, campusesOfSets, campusesTakenBy } from "../../places/locations.ts";
import type { Budget } from "../../scenario.ts";
import { hasNewOrders, setsHitBy } from "../../services/cells.ts";
import { isInCells } from "../../services/shards.ts";
import { callsOfAccess, partsMet } from "../../services/work.ts";
import {
  inAnyDatabase,
  isOfPlaceOrLine,
  withoutLossOf,
  withoutOutageOf,
  withoutReplicasOf,
  withoutRereadsOf,
  withoutWritesTo,
  withQueuedWrites,
} from "./database-gaps.ts";
import type { Gap } from "./gaps.ts";
import {
  gapUnless,
  withoutCrossing,
  withoutDatabase,
  withoutMessages,
  withoutReplication,
  withoutWrites,
} from "./gaps.ts";
import type { PartsInUse } from "./parts-in-use.ts";
import { allCrossings, homesInUse } from "./parts-in-use.ts";

/** What a file lacks if the figure of a budget cannot move in it; undefined if it can. Without requests, their metrics have no data. */
export function gapOfFigure(budget: Budget, use: PartsInUse): Gap | undefined {
  if (figureHas(budget, "about", "messages")) return withoutMessages(limitedQueue(budget), use);
  if (figureHas(budget, "about", "database")) return gapOfDatabase(budget, use);
  if (figureHas(budget, "about", "components")) return gapOfComponents(budget, use);
  if (figureHas(budget, "about", "records")) return gapOfRecords(budget, use);
  if (!isOn(budget, "expired holds")) return undefined;
  return gapUnless(
    use.operations.some(({ keep }) => keep !== undefined),
    "no request keeps a unit that is on hold",
    "`keep` in `does`",
  );
}

function gapOfDatabase(budget: BudgetAbout<"database">, use: PartsInUse): Gap | undefined {
  if (isOn(budget, "stale reads", "share")) return withoutStaleReads(use, budget.of, budget.steps);
  if (isOn(budget, "stale reads")) return withoutStaleReads(use);
  if (isOn(budget, "replica lag"))
    return budget.sets === undefined
      ? inAnyDatabase(use, withoutReplicasOf, withoutReplication(use), budget.of)
      : withoutReplication(use);
  const isOfOutage = isOn(budget, "write outage");
  const sets = setsCoveredBy(budget, use.scenario);
  if (sets.length > 0) return (isOfOutage ? withoutOutageOfSets : withoutLossOfSets)(sets, use);
  return (isOfOutage ? withoutOutageOf : withoutLossOf)(budget.of, use);
}

function gapOfComponents(budget: BudgetAbout<"components">, use: PartsInUse): Gap | undefined {
  if (isOn(budget, "masks")) return withoutMask(budget.fault, use);
  const isOfCells = isOn(budget, "affected parts") && budget.of === "sets" && callsCells(use);
  return isOfCells ? withoutRequestsToCells(use) : withoutFamily(budget.of, use);
}

function gapOfRecords(budget: BudgetAbout<"records">, use: PartsInUse): Gap | undefined {
  if (isOn(budget, "counter")) return OF_COUNTS[budget.of]?.(use);
  if (isOn(budget, "money"))
    return gapUnless(
      use.hasPackets,
      "no packet moves any money",
      "`traffic.send` or `traffic.shake`; for your own records, use the metric `wrongRecords`",
    );
  const { of } = budget;
  if (!Object.hasOwn(use.scenario.items ?? {}, of)) return withoutMessages(of, use);
  return gapUnless(
    isChanged(of, use),
    `no request changes ${of}`,
    `\`write: ${of}\` or \`take: ${of}\` in \`does\``,
  );
}

const isChanged = (item: string, { operations }: PartsInUse): boolean =>
  operations.map(accessToItem(item)).includes("writes");

/** A number of pages or rows says nothing about which, so such a read never misses a write. */
function withoutSharedRow(use: PartsInUse): Gap | undefined {
  const isShared =
    use.hasPackets || use.operations.some(({ read }) => typeof read === "string" && isChanged(read, use));
  return gapUnless(
    isShared,
    "no request reads a row that a request writes",
    "`databases` with a replica that users read after their writes, or an item in `items`, with `read: ITEM` and `write: ITEM`",
  );
}

const withoutStaleReads = (use: PartsInUse, only?: string, steps?: readonly string[]) =>
  withQueuedWrites(use, only, steps) ??
  inAnyDatabase(use, (name) => withoutRereadsOf(name, use, steps), withoutSharedRow(use), only);

/** Lost writes are counted at the replicas that are left. Without any, the loss depends on backups or on replicas that are only assumed. */
function withoutSurvivor(use: PartsInUse, homes = homesInUse(use)): Gap | undefined {
  const { scenario } = use;
  const taken = activeFaults(scenario).flatMap((fault) =>
    fault.for === undefined || scenario.access.elsewhere < fault.for ? campusesTakenBy(fault, scenario) : [],
  );
  const home = homes.find((home) =>
    campusesOfReplicas(scenario, home).every((campus) => taken.includes(campus)),
  );
  return gapUnless(
    !use.writes || home === undefined,
    `no replica of the sets in ${home} is left to compare with`,
    "a replica in another place, with `sets.storage.placement` and `regions`",
  );
}

/** The data centres of these sets, if requests use them. */
function homesOf(sets: readonly string[], use: PartsInUse): string[] {
  const names = setNames(use.scenario);
  const homes = campusesOfSets(use.scenario).filter((_, set) => sets.includes(names[set] ?? ""));
  return homesInUse(use).filter((home) => homes.includes(home));
}

const withoutOutageOfSets = (sets: readonly string[], use: PartsInUse, faults = use.scenario.faults) =>
  withoutWrites(use) ??
  gapUnless(homesOf(sets, use).length > 0, `nothing writes to ${sets[0]}`, "users in its region") ??
  gapUnless(
    faults.length > 0,
    "no fault could take the database of a set down",
    `a fault, such as \`{kind: crashReplica, set: ${sets[0]}, replica: 0, at: 1min}\``,
  );

function withoutLossOfSets(sets: readonly string[], use: PartsInUse): Gap | undefined {
  const faults = use.scenario.faults.filter(
    (fault) => faultTarget(fault).to === "set" || isOfPlaceOrLine(fault),
  );
  return withoutOutageOfSets(sets, use, faults) ?? withoutSurvivor(use, homesOf(sets, use));
}

const OF_COUNTS: Readonly<Record<string, (use: PartsInUse) => Gap | undefined>> = {
  "staleness.staleReads": withoutStaleReads,
  "staleness.lostWrites": (use) =>
    inAnyDatabase(use, withoutWritesTo, withoutWrites(use)) ?? withoutSurvivor(use),
  "staleness.aloneWrites": (use) => inAnyDatabase(use, withoutReplicasOf, withoutReplication(use)),
};

const callsCells = ({ scenario, called }: PartsInUse): boolean =>
  [...called].some((name) => isInCells(scenario.services?.[name]));

function withoutMask(name: string, { scenario }: PartsInUse): Gap | undefined {
  const hitsSet = scenario.faults.some(
    (fault) => (fault.name ?? fault.kind) === name && setsHitBy(fault, scenario).length > 0,
  );
  return (
    gapUnless(
      hitsSet,
      "its fault hits no set",
      "a fault of a set, of its data centre, or of a service with `shards: sets`",
    ) ?? gapUnless(hasNewOrders(scenario), "no request can avoid a masked set", "`home: new` in a request")
  );
}

/** The calls of consumers do not count for the health of a set. */
function withoutRequestsToCells({ scenario }: PartsInUse): Gap | undefined {
  const { services = {} } = scenario;
  const isCalled = [...partsMet(callsOfAccess(scenario), services)].some((name) => isInCells(services[name]));
  return gapUnless(
    isCalled,
    "only the consumers of queues call the services in sets",
    "a request that calls them; for consumers, use the metric `queueAge`",
  );
}

function withoutFamily(family: string, use: PartsInUse): Gap | undefined {
  if (family === "sets") return use.visitsSets ? undefined : withoutDatabase(use);
  if (family !== "lines") return undefined;
  return withoutCrossing(allCrossings(use).length > 0, "between regions");
}
