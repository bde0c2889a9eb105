import { capitalised } from "../../result/text/message.ts";
import { goalsText, quotedIds } from "./verdict-text.ts";

/** The goals of runs with one value or change, by their state. */
export interface Tested {
  /** The value, as text that begins a sentence: "if provider stays slow for 9 s". */
  readonly at: string;
  readonly missed: readonly string[];
  /** Goals that are met only with this value. */
  readonly met?: readonly string[];
  /** Goals on which the runs disagree. */
  readonly undecided?: readonly string[];
  /** Why the runs have no verdict, as a clause. */
  readonly why?: string;
}

/** The goals that runs have met at the ends of a range of values. */
export interface Held {
  /** The range, as text that ends a sentence: "if provider stays slow for up to 9 s". */
  readonly at: string;
  readonly met: readonly string[];
  /** All other goals: missed, undecided, or not judged. */
  readonly others: readonly string[];
}

/** The largest value at which goals were met, and one at which some were missed. */
export type LimitFinding = {
  readonly kind: "limit";
  /** A condition of all these runs: "without the faults". */
  readonly given?: string;
  /** Where the limit lies between the two values: "with about 17 % more load". */
  readonly estimate?: string | undefined;
  /** Whether the current load, or a lower one, misses a goal. */
  readonly hasNoHeadroom?: boolean;
  /** Whether the two values are far apart. */
  readonly isWide?: boolean;
  /** Whether the current load lies between two loads. */
  readonly isAroundCurrent?: boolean;
} & (
  | { readonly holds: Held; readonly fails?: Tested }
  | { readonly holds?: undefined; readonly fails: Tested }
);

const NAMES_MAX = 8;
/** Up to this number, met goals are named. */
const NAMED_GOALS = 3;
const goals = (all: readonly string[]) => goalsText(all, NAMES_MAX);
const isAre = (all: readonly string[]) => (all.length === 1 ? "is" : "are");

/** "All budgets are met with up to 6 % more load. With 29 % more load, budget “core” is missed." */
export function limitText(finding: LimitFinding): string {
  const { given, holds, fails } = finding;
  const [first = "", ...others] = [
    ...(holds ? [heldText(holds)] : []),
    ...(fails ? [testedText(fails)] : []),
    ...betweenText(finding),
  ];
  const sentences = [given === undefined ? first : `${given}, ${first}`, ...others].map(capitalised);
  return `${finding.hasNoHeadroom ? "The system has no headroom. " : ""}${sentences.join(". ")}.`;
}

function betweenText({ holds, fails, estimate, isWide, isAroundCurrent }: LimitFinding): string[] {
  if (estimate !== undefined) return [`the limit is reached ${estimate}`];
  if (isAroundCurrent) return ["the current load lies in between, so it may not be safe"];
  return holds && fails && isWide
    ? ["the limit lies in between; the runs cannot locate it more precisely"]
    : [];
}

/** Names the goals that are met, or the others if they are fewer. */
function heldText({ at, met, others }: Held): string {
  if (met.length === 0) return `no budget is clearly missed ${at}`;
  if (others.length === 0) return `all budgets are met ${at}`;
  return met.length <= Math.max(NAMED_GOALS, others.length)
    ? `${goals(met)} ${isAre(met)} met ${at}`
    : `all budgets except ${quotedIds(others, NAMES_MAX)} are met ${at}`;
}

/** "if provider stays slow for 9 s, budget “browsing” is missed" */
function testedText({ at, missed, met = [], undecided = [], why }: Tested): string {
  const clause = (all: readonly string[], state: string) =>
    all.length === 0 ? [] : [`${goals(all)} ${state}`];
  const states = [
    ...clause(missed, `${isAre(missed)} missed`),
    ...clause(met, `${isAre(met)} met`),
    ...clause(undecided, "may be missed"),
  ];
  return `${at}, ${why ?? (states.join(", and ") || "the budgets are undecided")}`;
}
