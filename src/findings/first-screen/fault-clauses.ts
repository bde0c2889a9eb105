import { actsOn, type FaultKind } from "../../result/fault-traits.ts";
import type { JsonRecord } from "../../result/resolved.ts";
import { faultSize, portionText } from "../../result/text/fault-size.ts";

/** The forms of each verb that a clause has in braces: plural, past, and the plural of the past if it differs. */
const VERBS: Readonly<Record<string, readonly [string, string, string?]>> = {
  is: ["are", "was", "were"],
  are: ["are", "were"],
  cannot: ["cannot", "could not"],
  crashes: ["crash", "crashed"],
  delivers: ["deliver", "delivered"],
  fails: ["fail", "failed"],
  gets: ["get", "got"],
  goes: ["go", "went"],
  hangs: ["hang", "hung"],
  loses: ["lose", "lost"],
  stops: ["stop", "stopped"],
};

export type Tense = "present" | "past";

/** Fills in the verbs of a clause. */
export function conjugated(clause: string, tense: Tense, isPlural: boolean): string {
  return clause.replace(/\{(\w+)\}/g, (_, verb: string) => {
    const [plural, past, pastPlural = past] = VERBS[verb] ?? [verb, verb];
    if (tense === "past") return isPlural ? pastPlural : past;
    return isPlural ? plural : verb;
  });
}

/** From this share of failing calls on, a component fails "often". */
const OFTEN = 0.1;

function grayClause({ silent = 0, failures = 0, frozen, delay, slower }: JsonRecord): string {
  if (silent === 1) return "* {stops} responding";
  if (frozen) return "* {is} frozen";
  const isSlow = Boolean(delay || slower);
  const share = Math.max(Number(failures), Number(silent));
  if (share === 0) return isSlow ? "* {is} slow" : "* {is} slow or {fails}";
  const verb = failures ? "{fails}" : "{hangs}";
  const fails = share === 1 ? verb : `${share >= OFTEN ? "often" : "sometimes"} ${verb}`;
  return isSlow ? `* {is} slow and ${fails}` : `* ${fails}`;
}

function consumersClause({ consumers, frozen, slower }: JsonRecord): string {
  const state = frozen ? "frozen" : slower ? "slow" : "stopped";
  if (consumers === undefined && state === "stopped") return "queue * {stops} processing";
  if (consumers === 1) return `a consumer of queue * {is} ${state}`;
  return `${consumers ?? "the"} consumers of queue * {are} ${state}`;
}

function serversClause({ servers, replica, in: place }: JsonRecord): string {
  const where = place === undefined ? "*" : `* in data centre ${place}`;
  if (servers === 1 || (servers === undefined && replica)) return `a server of ${where} {is} down`;
  return servers === undefined ? `${where} {is} down` : `${servers} servers of ${where} {are} down`;
}

function callsClause({ loss, delay }: JsonRecord): string {
  if (!loss) return "calls from * {are} delayed";
  return delay ? "calls from * {are} dropped or delayed" : "calls from * {are} dropped";
}

const someMessages = ({ share }: JsonRecord): string =>
  typeof share === "number" ? portionText(share, "its messages") : "messages";

/** A fault's size, without what its clause states: a share of messages, or that all calls fail or hang. */
export function unstatedSize(keys: JsonRecord): string {
  if (actsOn(keys, "messages")) return "";
  const unlessAll = (share: unknown) => (share === 1 ? undefined : share);
  return faultSize({ ...keys, failures: unlessAll(keys.failures), silent: unlessAll(keys.silent) });
}

/** What each kind of fault does, with a star for the component, and verbs in braces. */
export const FAULT_CLAUSES: Readonly<Record<FaultKind, (keys: JsonRecord) => string>> = {
  cutLine: () => "the inter-region line * {is} cut",
  flapLine: () => "the inter-region line * {goes} down repeatedly",
  degradeLine: () => "the inter-region line * {is} degraded",
  partitionRegions: () => "* {cannot} reach each other",
  cutOffCampus: () => "data centre * {is} cut off from the access servers",
  cutCampuses: () => "data centres * {cannot} reach each other",
  isolateCampus: () => "data centre * {is} isolated",
  loseIdc: () => "data centre * {is} down",
  loseRegion: () => "region * {is} down",
  crashReplica: () => "replica * {crashes}",
  setDatabaseDown: ({ hangs }) => `the database of * ${hangs ? "{hangs}" : "{is} down"}`,
  slowDatabase: () => "the database of * {is} slow",
  graySet: grayClause,
  grayPartner: grayClause,
  grayService: grayClause,
  loseServers: serversClause,
  restartServers: ({ batches }) =>
    batches === undefined
      ? "* {gets} a rolling update"
      : `the servers of * {are} restarted ${batches === 1 ? "all at once" : `in ${batches} batches`}`,
  degradeCalls: callsClause,
  lockTable: ({ work }) =>
    work === undefined ? "all tables of * {are} locked" : `the table for “${work}” in * {is} locked`,
  loseCallCache: () => "the cache of calls from * {is} emptied",
  loseCache: ({ tier }) =>
    tier === "both"
      ? "both caches of * {are} down"
      : `the ${tier === "backup" ? "backup " : ""}cache of * {is} down`,
  slowReplicas: ({ replica }) =>
    typeof replica === "number" ? "in *, one replica {is} slow" : "replicas in * {are} slow",
  partitionReplicas: () => "replicas in * {cannot} reach each other",
  congestCarrier: () => "the users' network (carrier *) {is} congested",
  loseEntry: () => "the users' network (carrier *) {is} cut off",
  stopConsumers: consumersClause,
  loseMessages: (keys) => `queue * {loses} ${someMessages(keys)}`,
  duplicateMessages: (keys) => `queue * {delivers} ${someMessages(keys)} twice`,
  loseBroker: ({ broker, hangs }) =>
    `${broker === undefined ? "a broker" : `broker ${broker}`} of queue * ${hangs ? "{hangs}" : "{is} down"}`,
};
