import type { Result } from "../../../result/result.ts";
import { doubtsOnBudgets } from "../../budgets/doubts-on-budgets.ts";
import { notesOnUncoveredRequests } from "../../budgets/uncovered-requests.ts";
import { architectureOf } from "../../by-kind.ts";
import { notesOnIdlePrice } from "../../defaults/idle-price.ts";
import { notesOnAssumedCache } from "../../defaults/omitted-keys.ts";
import type { ScenarioSource } from "../../load.ts";
import type { AnyScenario, Scenario } from "../../scenario.ts";
import { notesOnCallsToShards } from "../../services/calls-to-shards.ts";
import { admittedLoad } from "../flow/admitted-load.ts";
import type { LoadEstimate } from "../flow/flow.ts";
import { notesOnScale } from "../scale/scale-notes.ts";
import { notesOnUntested } from "../tested/untested.ts";
import { notesOnFaults, notesOnFlushed } from "./fault-notes.ts";
import { notesOnIdle, notesOnPriorities } from "./idle-keys.ts";
import { notesOnDefaults } from "./inherited.ts";
import { type KindOfNote, lineFor } from "./kind-of-note.ts";
import { notesOnBalance } from "./notes-on-balance.ts";
import { notesOnClosedClients } from "./notes-on-clients.ts";
import {
  notesOnConnections,
  notesOnGrowingPools,
  notesOnThreadsAsConnections,
  notesOnUpdates,
} from "./notes-on-connections.ts";
import { notesOnData } from "./notes-on-data.ts";
import { notesOnDatabases } from "./notes-on-databases.ts";
import { notesOnFailover, notesOnMovedSets } from "./notes-on-failover.ts";
import { notesOnMasking } from "./notes-on-masking.ts";
import { notesOnNetworks } from "./notes-on-networks.ts";
import { notesOnQuotas } from "./notes-on-partners.ts";
import { notesOnPlaces } from "./notes-on-places.ts";
import { notesOnRungs } from "./notes-on-rungs.ts";
import {
  notesOnBreakers,
  notesOnBursts,
  notesOnFullServers,
  notesOnScalingLimits,
  notesOnSecondConnections,
  notesOnSharedBreakers,
  notesOnSingleConnections,
  notesOnUploads,
} from "./notes-on-services.ts";
import { notesOnSize } from "./notes-on-size.ts";
import { notesOnBlockedConsumers, notesOnBlockedPools } from "./notes-on-timeouts.ts";
import { notesOnTraffic } from "./notes-on-traffic.ts";
import { notesOnTraps } from "./notes-on-traps.ts";
import { notesOnWaiting, notesOnWorkers } from "./notes-on-waiting.ts";
import { notesOnWalletBudgets } from "./notes-on-wallet-budgets.ts";
import { notesOnOpenLimits } from "./open-limits.ts";
import {
  notesOnConsumersApart,
  notesOnConsumersInSets,
  notesOnPartitions,
  notesOnQueues,
  notesOnSlowMessages,
} from "./queue-notes.ts";
import { notesOnReplacedBudgets, notesOnReplacedServers } from "./replaced-values.ts";

/**
 * Where a note appears, in addition to `validate`:
 * - `run`: before a run.
 * - `summary`, `defaults`: in the summary of a run, as a warning or as a default.
 * - `check`: before the runs of `check` and `capacity`.
 * - `ask`: before the runs of a question.
 * - `count`: in the number that other commands print instead of the notes that only say how the file was read.
 */
type NotePlace = "run" | "summary" | "defaults" | "check" | "ask" | "count";

/** The places of a note that only says how the file was read. A warning or an assumption is never only counted. */
const OF_READING: readonly NotePlace[] = ["run", "count"];

/** Finds notes on a scenario without a simulation. */
type Finder<Notes> = (scenario: Scenario, flow: LoadEstimate, source: ScenarioSource | undefined) => Notes;

interface Rule {
  readonly notes: Finder<readonly KindOfNote[]>;
  readonly alsoIn?: readonly NotePlace[];
}

const oneKind =
  (notes: Finder<KindOfNote>): Rule["notes"] =>
  (...asked) => [notes(...asked)];
/** For notes that all say something else. */
const ownKinds =
  (notes: Finder<readonly string[]>): Rule["notes"] =>
  (...asked) =>
    notes(...asked).map((note) => [note]);

/** All notes on a scenario, in the order in which `validate` prints them. Add new notes here. */
const RULES: readonly Rule[] = [
  {
    notes: ownKinds(({ doubts = [], budgets }) => [...doubts, ...doubtsOnBudgets(budgets)]),
    alsoIn: ["run", "check"],
  },
  { notes: ownKinds((_scenario, _flow, source) => [...new Set(source?.notes)]), alsoIn: OF_READING },
  { notes: ownKinds(notesOnTraffic), alsoIn: OF_READING },
  { notes: ownKinds((scenario, _flow, source) => notesOnData(scenario, source?.uses)), alsoIn: ["run"] },
  { notes: notesOnSize, alsoIn: ["run"] },
  { notes: (scenario, _flow, source) => notesOnTraps(scenario, source?.tree), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnWorkers), alsoIn: ["run", "check"] },
  { notes: oneKind(notesOnClosedClients) },
  { notes: oneKind(notesOnConsumersInSets), alsoIn: OF_READING },
  { notes: notesOnQueues, alsoIn: ["check"] },
  { notes: oneKind(notesOnConsumersApart), alsoIn: OF_READING },
  { notes: oneKind(notesOnSlowMessages), alsoIn: ["run", "check"] },
  { notes: oneKind(notesOnPartitions), alsoIn: ["summary", "check"] },
  { notes: ownKinds((scenario) => notesOnScale(scenario)) },
  { notes: oneKind(notesOnConnections), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnThreadsAsConnections), alsoIn: ["check"] },
  { notes: oneKind(notesOnUpdates) },
  { notes: oneKind(notesOnGrowingPools) },
  { notes: oneKind(notesOnCallsToShards), alsoIn: ["check"] },
  { notes: notesOnWaiting },
  { notes: oneKind(notesOnBlockedPools) },
  { notes: oneKind(notesOnBlockedConsumers) },
  { notes: oneKind(notesOnDatabases), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnFailover), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnMovedSets), alsoIn: ["summary", "check"] },
  {
    notes: oneKind((scenario, _flow, source) => notesOnQuotas(scenario, source)),
    alsoIn: ["summary", "check"],
  },
  {
    notes: oneKind((scenario, _flow, source) => notesOnBreakers(scenario, source)),
    alsoIn: ["summary", "check"],
  },
  { notes: oneKind(notesOnSharedBreakers), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnPriorities), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnRungs), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnBalance), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnMasking), alsoIn: ["check"] },
  { notes: oneKind(notesOnUploads), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnSecondConnections), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnSingleConnections) },
  { notes: oneKind(notesOnFullServers) },
  { notes: oneKind(notesOnScalingLimits), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnBursts) },
  { notes: oneKind(notesOnFlushed), alsoIn: ["run", "check"] },
  { notes: notesOnFaults },
  { notes: ownKinds(notesOnUntested) },
  { notes: (scenario, _flow, source) => notesOnPlaces(scenario, source), alsoIn: ["summary", "check"] },
  {
    notes: oneKind((_scenario, _flow, source) => notesOnReplacedServers(source?.tree)),
    alsoIn: ["summary", "check"],
  },
  {
    notes: oneKind((_scenario, _flow, source) => notesOnReplacedBudgets(source?.tree)),
    alsoIn: ["summary", "check"],
  },
  { notes: oneKind(notesOnAssumedCache), alsoIn: ["summary", "check"] },
  {
    notes: oneKind((scenario, _flow, source) => notesOnIdlePrice(scenario, source?.tree)),
    alsoIn: ["summary", "check"],
  },
  { notes: oneKind(notesOnOpenLimits) },
  { notes: oneKind(notesOnNetworks), alsoIn: ["summary", "check"] },
  { notes: oneKind(notesOnWalletBudgets), alsoIn: ["summary", "check", "ask"] },
  { notes: oneKind(notesOnUncoveredRequests), alsoIn: ["check"] },
  {
    notes: (scenario, _flow, source) => (source === undefined ? [] : notesOnIdle(scenario, source.tree)),
    alsoIn: ["summary", "check"],
  },
  {
    notes: ownKinds((scenario, _flow, source) =>
      source === undefined ? [] : notesOnDefaults(scenario, source.tree),
    ),
    alsoIn: ["defaults"],
  },
];

/**
 * Notes on a scenario, a line for each kind; none on a lab.
 *
 * @param source the scenario's file; without it, notes on how the file is written are left out
 * @param place selects the notes for a place other than `validate`
 */
export function notesOn(scenario: AnyScenario, source?: ScenarioSource, place?: NotePlace): string[] {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return [];
  const flow = admittedLoad(architecture);
  return RULES.flatMap(({ notes, alsoIn = [] }) =>
    place === undefined || alsoIn.includes(place) ? notes(architecture, flow, source).flatMap(lineFor) : [],
  );
}

/** The notes that belong to the answer of a run, as the member of its result. */
export function notesOfResult(scenario: AnyScenario, source: ScenarioSource): Pick<Result, "notes"> {
  const notes = [
    ...notesOn(scenario, source, "summary").map((text) => ({ kind: "model", text }) as const),
    ...notesOn(scenario, source, "defaults").map((text) => ({ kind: "default", text }) as const),
  ];
  return notes.length === 0 ? {} : { notes };
}
