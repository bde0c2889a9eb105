import { canonicalJson, isArray, type Json } from "./json/canonical-json.ts";
import { sha256Hex } from "./json/sha-256.ts";

/** Members that decide whether names of rungs matter. */
interface RungReferences {
  ladder?: { byHand?: readonly unknown[] };
  actions?: readonly { set: string }[];
}

/** Members that do not affect a simulation; "*" stands for each item of a list, and for each name of a service or partner. */
const NOT_SIMULATED = [
  // Texts for readers.
  "name",
  "description",
  "published",
  "words",
  "metrics",
  "services.*.is",
  "partners.*.is",
  // Defaults are already in the other members.
  "defaults",
  "regions.*.name",
  "carriers.entries.*.name",
  "traffic.shake.rounds.*.name",
  "traffic.send.rounds.*.name",
  "faults.*.name",
  "actions.*.name",
  // Prepared switches are not in use.
  "switches",
  // Limits on the outcome.
  "budgets",
  "failures",
  "exact",
  "costs",
  "plan",
  "reserve",
  "services.*.price",
  "stations.*.price",
  // The seed is an argument of the run; `study` only says who checks it.
  "run.seed",
  "run.study",
  // The measured data is already included.
  "run.zone",
];

const RUNG_NAMES = ["ladder.rungs.*.name", "ladder.access.rungs.*.name"];

/**
 * SHA-256, in hex, of everything that is simulated. Scenarios with equal hashes have equal outcomes with the same seed, scale and period, even if
 * names, texts and budgets differ, unless a budget lengthens the drain or the warm-up.
 *
 * @param resolved a scenario with all defaults, as in a result
 */
export function simulationHash(resolved: unknown): string {
  const { ladder, actions = [] } = resolved as RungReferences;
  // An action refers to a rung by its name.
  const byHand = (ladder?.byHand ?? []).length > 0 || actions.some(({ set }) => set === "ladder.byHand");
  const rungs = byHand ? [] : RUNG_NAMES;
  const simulated = withoutPaths(resolved as Json, new Set([...NOT_SIMULATED, ...rungs]), "");
  return sha256Hex(canonicalJson(simulated, "scenario"));
}

function withoutPaths(value: Json, paths: ReadonlySet<string>, at: string): Json {
  if (value === null || typeof value !== "object") return value;
  if (isArray(value)) return value.map((item) => withoutPaths(item, paths, `${at}*.`));
  const isOfParts = at === "services." || at === "partners.";
  const members = Object.entries(value).filter(([key]) => !paths.has(at + key));
  return Object.fromEntries(
    members.map(([key, member]) => [key, withoutPaths(member, paths, `${at}${isOfParts ? "*" : key}.`)]),
  );
}
