import type { z } from "zod";
import { ALL_SETS } from "../budgets/set-databases.ts";
import { architectureOf, byKind } from "../by-kind.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { type LabScenario, packetsOf } from "../lab/lab-scenario.ts";
import { faultNames, idcIds, setNames } from "../names.ts";
import { BANK } from "../parts/bank.ts";
import { isBuiltIn, QUEUES, queuesByName } from "../parts/queues.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { AnyScenario, Scenario } from "../scenario.ts";
import { type ArchitectureTarget, type LabTarget, type Target, targetNoun } from "../schema/leaf.ts";
import { elementOf, isPair, leafOf, membersOf, ownMember, shorthandOf } from "../schema/schema-walk.ts";
import { ACCESS } from "../services/work.ts";
import { hasOnlyCustomRequests, reportedSteps } from "../steps.ts";
import { quoted } from "../text/located.ts";

type Schema = z.core.$ZodType;

/** All names that a scenario refers to must exist. This walks over all values that the schema marks as references. */
export function checkReferences(scenario: AnyScenario, schema: Schema): Finding[] {
  const cache = new Map<Target, NameSet>();
  const namesOf = (to: Target): NameSet =>
    cache.getOrInsertComputed(to, () => {
      const target = targetNames(to, scenario);
      return { target, names: new Set(target.names) };
    });
  return checkValue(withoutDisabled(scenario), schema, [], namesOf);
}

/** The valid names of a reference, also as a set: a scenario with 200 regions has 32,000 lines to look up. */
interface NameSet {
  target: TargetNames;
  names: ReadonlySet<string>;
}

/** The scenario without disabled budgets and faults, which may refer to parts that no longer exist. */
function withoutDisabled(scenario: AnyScenario): unknown {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return scenario;
  const budgets = architecture.budgets.map((budget) => (budget.severity === "off" ? undefined : budget));
  const faults = architecture.faults.map((fault) => (fault.off === true ? undefined : fault));
  return { ...architecture, budgets, faults };
}

function checkValue(
  value: unknown,
  schema: Schema,
  at: KeyPath,
  namesOf: (to: Target) => NameSet,
): Finding[] {
  const to = leafOf(schema)?.to;
  if (to !== undefined && (typeof value === "string" || typeof value === "number"))
    return checkName(value, at, namesOf(to));
  if (Array.isArray(value)) {
    const findings = value.flatMap((item: unknown, i) => {
      const element = elementOf(schema, i);
      return element === undefined ? [] : checkValue(item, element, [...at, i], namesOf);
    });
    return findings.length === 0 ? checkPair(value, schema, at) : findings;
  }
  if (typeof value !== "object" || value === null) return [];
  const members = value as Record<string, unknown>;
  const short = shorthandOf(schema);
  const schemas = membersOf(schema, (key) => members[key]);
  return Object.entries(members).flatMap(([key, member]) => {
    const memberSchema = ownMember(schemas, key);
    // A value that may be written as a bare name has no key to point to.
    return memberSchema ? checkValue(member, memberSchema, key === short ? at : [...at, key], namesOf) : [];
  });
}

function checkName(name: string | number, at: KeyPath, { target, names: valid }: NameSet): Finding[] {
  if (valid.has(String(name))) return [];
  const { what, names, listed = names, uses, whyNot } = target;
  if (typeof name === "number") return [contradiction(at, `a ${what} from 0 to ${names.length - 1}`, uses)];
  const finding = badReference(at, name, what, listed, uses);
  const reason = whyNot?.(name);
  const why = reason === undefined ? {} : { why: reason };
  return [{ ...finding, complaint: { ...finding.complaint, ...why, found: quoted(name) } }];
}

/** The two ends of a connection must be different. */
function checkPair(value: readonly unknown[], schema: Schema, at: KeyPath): Finding[] {
  const to = isPair(schema) ? leafOf(elementOf(schema))?.to : undefined;
  if (to === undefined || value[0] !== value[1]) return [];
  return [contradiction(at, `two different ${targetNoun(to)}s`)];
}

/** The valid names of a kind of reference. */
interface TargetNames {
  /** "id of a line" */
  what: string;
  names: readonly string[];
  /** The names that a message offers; all by default. */
  listed?: readonly string[];
  /** Paths at which the scenario defines the names. */
  uses: readonly KeyPath[];
  /** Explains why a built-in name is not valid in this scenario. */
  whyNot?: (name: string) => string | undefined;
}

const ARCHITECTURE: Readonly<Record<ArchitectureTarget, (scenario: Scenario) => TargetNames>> = {
  region: ({ regions }) => ({ what: "id of a region", ...idsOf(regions, ["regions"]) }),
  campus: (scenario) => ({ what: "id of a data centre", names: idcIds(scenario), uses: [["regions"]] }),
  line: ({ lines }) => ({ what: "id of a line", ...idsOf(lines, ["lines"]) }),
  carrier: ({ carriers }) => ({
    what: "id of a carrier",
    ...idsOf(carriers.entries, ["carriers", "entries"]),
  }),
  set: (scenario) => ({ what: "name of a set", names: setNames(scenario), uses: [["sets", "count"]] }),
  copy: ({ sets }) => ({
    what: "replica",
    names: Array.from({ length: sets.storage.replicas }, (_, i) => String(i)),
    uses: [["sets", "storage", "replicas"]],
  }),
  cache: ({ sets }) => ({
    what: "name of a cache",
    names: sets.cache.backup === undefined ? ["first", "both"] : ["first", "backup", "both"],
    uses: [["sets", "cache"]],
    whyNot: () => "sets.cache.backup is not set",
  }),
  queue: (scenario) => queueNames("name of a queue", scenario),
  book: (scenario) => queueNames("name of a queue", scenario),
  partner: (scenario) => ({
    what: "name of an external service",
    names: Object.keys({ [BANK]: 1, ...scenario.partners }),
    ...(hasOnlyCustomRequests(scenario) ? { listed: Object.keys(scenario.partners ?? {}) } : {}),
    uses: [["partners"]],
  }),
  service: ({ services = {} }) => ({
    what: "name of a service",
    names: Object.keys(services),
    uses: [["services"]],
  }),
  "service or partner": ({ services = {}, partners = {} }) => ({
    what: "name of a service or external service",
    names: [...Object.keys(services), ...Object.keys(partners)],
    uses: [["services"], ["partners"]],
  }),
  "service or access": ({ services = {} }) => ({
    what: "name of a service, or access for the access servers",
    names: [...new Set([...Object.keys(services), ACCESS])],
    uses: [["services"]],
  }),
  database: ({ databases = {} }) => ({
    what: "name of a database",
    names: Object.keys(databases),
    uses: [["databases"]],
  }),
  "database or set": (scenario) => ({
    what: "name of a database or a set",
    names: [...new Set([...Object.keys(scenario.databases ?? {}), ALL_SETS, ...setNames(scenario)])],
    uses: [["databases"], ["sets", "count"]],
  }),
  item: ({ items = {} }) => ({ what: "name of an item", names: Object.keys(items), uses: [["items"]] }),
  record: (scenario) => ({
    what: "name of an item or a queue",
    names: [...Object.keys(scenario.items ?? {}), ...queuesByName(scenario.queues).keys()],
    listed: [...Object.keys(scenario.items ?? {}), ...listedQueues(scenario)],
    uses: [["items"], ["queues"]],
  }),
  step: (scenario) => ({
    what: "name of a request type",
    names: reportedSteps(scenario).map(({ name }) => name),
    uses: [["requests"], ["traffic"]],
  }),
  rung: ({ ladder }) => ({
    what: "name of a degradation rule",
    names: [...ladder.rungs, ...ladder.access.rungs].map(({ name }) => name),
    uses: [
      ["ladder", "rungs"],
      ["ladder", "access", "rungs"],
    ],
  }),
  fault: (scenario) => ({
    what: "name of a fault, or its kind",
    names: faultNames(scenario),
    uses: [["faults"]],
    whyNot: () =>
      scenario.faults.length === 0 ? "to disable a fault, keep it and add off: true" : undefined,
  }),
  budget: ({ budgets }) => ({ what: "id of a budget", ...idsOf(budgets, ["budgets"]) }),
  round: ({ traffic }) => ({
    what: "name of a spike in `rounds`",
    names: [...new Set(curvesOf(traffic).flatMap(([, { rounds }]) => rounds.map(({ name }) => name)))],
    uses: [["traffic"]],
  }),
};

const LAB: Readonly<Record<LabTarget, (lab: LabScenario) => TargetNames>> = {
  station: ({ stations }) => ({ what: "id of a station", ...idsOf(stations, ["stations"]) }),
  "station, replica group, link or packets": (lab) => ({
    what: "id of a station, replica group, link or packets",
    ...stops(lab),
  }),
  "source, station, replica group, link or packets": (lab) => {
    const sources = idsOf(lab.sources, ["sources"]);
    const others = stops(lab);
    return {
      what: "id of a component",
      names: [...sources.names, ...others.names],
      uses: [...sources.uses, ...others.uses],
    };
  },
};

/** The valid names of a kind of reference in this scenario. */
export function targetNames(to: Target, scenario: AnyScenario): TargetNames {
  // The schema of each kind of scenario only has targets of this kind.
  return byKind<AnyScenario, TargetNames>(scenario, {
    architecture: ARCHITECTURE[to as ArchitectureTarget],
    lab: LAB[to as LabTarget],
  });
}

function idsOf(parts: readonly { id: string }[], at: KeyPath): Pick<TargetNames, "names" | "uses"> {
  return { names: parts.map(({ id }) => id), uses: parts.map((_, i) => [...at, i, "id"]) };
}

/** Names of the scenario's queues. Built-in queues except the wallet's only exist if the scenario has their key. */
function queueNames(what: string, scenario: Scenario): TargetNames {
  return {
    what,
    names: [...queuesByName(scenario.queues).keys()],
    listed: listedQueues(scenario),
    uses: [["queues"]],
    whyNot: (name) => (QUEUES.some((queue) => queue === name) ? `queues.${name} is not set` : undefined),
  };
}

/** The gala's queues get no messages unless somebody shakes or sends packets. */
export const listedQueues = (scenario: Scenario): string[] =>
  [...queuesByName(scenario.queues)].flatMap(([name, queue]) =>
    isBuiltIn(name, queue) && hasOnlyCustomRequests(scenario) ? [] : name,
  );

/** The parts that a request of a lab can visit. */
function stops(lab: LabScenario): Pick<TargetNames, "names" | "uses"> {
  const lists = [
    idsOf(lab.stations, ["stations"]),
    idsOf(lab.replicaGroups, ["replicaGroups"]),
    idsOf(lab.links, ["links"]),
  ];
  const packets = packetsOf(lab);
  return {
    names: [...lists.flatMap(({ names }) => names), ...packets.map(({ packets }) => packets.id)],
    uses: [...lists.flatMap(({ uses }) => uses), ...packets.map(({ path }) => [...path, "id"])],
  };
}
