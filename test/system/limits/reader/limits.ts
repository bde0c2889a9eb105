import {
  type Asked,
  allOf,
  type Changes,
  goalsIn,
  goalsOf,
  haveVerdict,
  isAlways,
  verdictOn,
  withoutFaults,
} from "./answer-runs.ts";
import { checked, DURATION, type Form, msIn, type Verdict } from "./figures.ts";
import { LASTING, namesPart, troubleIn } from "./troubles.ts";

/** Shares of a limit that "up to" promises, too. No search tries them. */
const BELOW = [0.7, 0.35];
const NUMBER = String.raw`([\d.]+)`;

/** Loads in words, and their factors. */
const LOADS: readonly (readonly [string, (number: number) => number])[] = [
  [`with ${NUMBER} % more load`, (more) => 1 + more / 100],
  [`at ${NUMBER} % of the current load`, (share) => share / 100],
  [`(?:even )?at ${NUMBER} times the current load`, (factor) => factor],
  ["(?:at )?the current load", () => 1],
];

function loadIn(text: string): number | undefined {
  for (const [pattern, factorOf] of LOADS) {
    const found = new RegExp(`^${pattern}$`).exec(text.replace(/up to |about /g, ""));
    if (found !== null) return factorOf(Number(found[1]));
  }
  return undefined;
}

const atLoad = (load: number): Changes => (load === 1 ? [] : [`traffic.load=${Number(load.toPrecision(4))}`]);

/** A value as `--set` takes it, times a factor. Counts stay whole. */
export function times(value: string, factor: number): string {
  const [, number = "", unit = ""] = /^([\d.]+)(.*)$/.exec(value) ?? [];
  const product = Number(number) * factor;
  return `${unit === "" ? Math.round(product) : Number(product.toPrecision(3))}${unit}`;
}

/** "if KEY is 2s to 5s (now 3s)": both ends, and values between them. A range without an end is tried ten times as far. */
function settingsIn(text: string): Changes[] | undefined {
  const [, key, range = "", now = ""] = /^if (\S+) is (.+) \(now (\S+)\)$/.exec(text) ?? [];
  if (key === undefined) return undefined;
  const [first = "", word, last = first] = range.split(" ");
  const values =
    first === "at" ? [last, times(now, 0.1)] : word === "or" ? [first, times(now, 10)] : [first, last];
  return values.map((value) => [`${key}=${value}`]);
}

/** The variants of the scenario for which a sentence promises met goals. */
function heldVariants(asked: Asked, at: string): Changes[] | string {
  const [, words = "", time] = new RegExp(`^${LASTING}(?:, the longest duration .+)?$`).exec(at) ?? [];
  if (time !== undefined) {
    const trouble = troubleIn(asked, words);
    const shorter = !at.includes(" up to ")
      ? []
      : BELOW.map((share) => share * msIn(time)).filter((ms) => ms >= 1000);
    return namesPart(trouble, words)
      ? [msIn(time), ...shorter].map((ms) => trouble.lasting(ms))
      : "it names no part";
  }
  const low = loadIn(at);
  if (low === undefined) return settingsIn(at) ?? `no form of limit: ${at}`;
  return [
    low,
    ...(/up to|even/.test(at) ? BELOW.map((share) => share * low) : []),
    ...(low > 1 ? [1] : []),
  ].map(atLoad);
}

/** The variant of the scenario that the beginning of a sentence names. */
function failedVariant(asked: Asked, at: string, held: string): Changes | undefined {
  const [, words = new RegExp(LASTING).exec(held)?.[1] ?? "", named, time = named] =
    new RegExp(`^(?:(?:even )?${LASTING}(?:, as in the scenario)?|with a duration of ${DURATION})$`).exec(
      at,
    ) ?? [];
  if (time !== undefined) return troubleIn(asked, words).lasting(msIn(time));
  if (at.startsWith("even without ")) return troubleIn(asked, at).lasting(0);
  if (/^(even )?at an eighth of the current load/.test(at)) return atLoad(1 / 8);
  const load = loadIn(at);
  if (load !== undefined) return atLoad(load);
  const [, key, value] =
    /^(?:measure|if) (\S+) (?:\(\w+: \S+\) )?(?:first: if it )?is (\S+) instead of \S+$/.exec(at) ?? [];
  return key === undefined ? undefined : [`${key}=${value}`];
}

interface Variant extends Asked {
  readonly set: Changes;
}

const STATES: readonly Form<Variant>[] = [
  ["(.+) (?:is|are) missed", (asked, goals) => haveVerdict(asked, [asked.set], goalsIn(goals), false)],
  ["(.+) (?:is|are) met", (asked, goals) => haveVerdict(asked, [asked.set], goalsIn(goals), true)],
  // Seeds disagree, so no few seeds refute it.
  [".+ may be missed", () => true],
];

function areStates(variant: Variant, text: string): Promise<Verdict> | Verdict {
  if (!text.startsWith("budget")) return isUnsettled(variant);
  const clauses = text.split(/(?<=missed|met), and (?=budget)/);
  return allOf(...clauses.map((clause) => () => checked(STATES, variant, clause)));
}

/** A limit is told by a queue that grows. */
async function isUnsettled(asked: Variant): Promise<Verdict> {
  const isAllMet = await isAlways(asked, asked.set, (run) =>
    goalsOf(run).every((goal) => verdictOn(run, goal)),
  );
  return !isAllMet || `all goals are met with ${asked.set.join(" ")}`;
}

const HELD =
  /^(?:all budgets(?: except (.+?))? are met|(budgets? .+?) (?:is|are) met|no budget is clearly missed) (.+)$/;

/** "Without the faults, all budgets are met with up to 6 % more load. With 29 % more load, budget “core” is missed." */
export function isLimit(asked: Asked, finding: string): Promise<Verdict> {
  const text = finding.replace("The system has no headroom. ", "");
  const [, given, rest = ""] =
    /^(?:Without the (other )?faults(?: and within [^,]+)?, |Within the run of [^,]+, )?(.+)\.$/.exec(text) ??
    [];
  const [kept] = given === undefined ? [] : troubleIn(asked, "").faults;
  // Every variant of `edge` leaves out the other faults.
  const also =
    text.startsWith("Without the ") && asked.answer.question !== "edge" ? withoutFaults(asked, kept) : [];
  const sentences = rest
    .split(/\. (?=[A-Z])/)
    .map((one) => one.replace(/^./, (letter) => letter.toLowerCase()));
  const [, except = "", named, held = ""] = HELD.exec(sentences[0] ?? "") ?? [];
  const met =
    named === undefined
      ? goalsOf(asked.own).filter((goal) => !goalsIn(except).includes(goal))
      : goalsIn(named);
  const failing = sentences[held === "" ? 0 : 1];
  const estimate = loadIn(sentences.at(-1)?.split("the limit is reached ")[1] ?? "");
  return allOf(
    () =>
      estimate === undefined ||
      ((loadIn(held) ?? 0) <= estimate && estimate <= (loadIn(failing?.split(", ")[0] ?? "") ?? 0)) ||
      "the estimate is not between these loads",
    () => {
      const variants = held === "" ? [] : heldVariants(asked, held);
      return typeof variants === "string"
        ? variants
        : haveVerdict(
            asked,
            variants.map((set) => [...also, ...set]),
            met,
            true,
          );
    },
    () => {
      if (failing === undefined) return true;
      const [, at = "", states = ""] = /^(.+?), (?!though |as in )(.+)$/.exec(failing) ?? [];
      const set = failedVariant(asked, at, held);
      if (set === undefined) return `no form of limit: ${at}`;
      return !asked.isValid([...also, ...set]) || areStates({ ...asked, set: [...also, ...set] }, states);
    },
  );
}
