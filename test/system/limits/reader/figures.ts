/** Works out figures from `result.json`, and reads those of sentences. No file in this folder uses code of the simulator. */

type Counts = Readonly<Record<string, number>>;
type Values = readonly (number | null)[];
export type Entry = Readonly<Record<string, unknown>>;

/** The members of `result.json` that are read. */
export interface Json {
  readonly seed: string;
  readonly scale: { readonly k: number };
  readonly clock: {
    readonly start: string;
    readonly fromMs: number;
    readonly toMs: number;
    readonly endedMs: number;
  };
  readonly totals: Readonly<
    Record<
      string,
      { readonly offered: number; readonly answered: { readonly full: number; readonly degraded: number } }
    >
  >;
  readonly histograms: Readonly<
    Record<
      string,
      Readonly<Record<"client" | "service", { readonly bins: readonly number[]; readonly above: number }>>
    >
  >;
  readonly series: {
    readonly fromMs: number;
    readonly stepWindowMs: number;
    readonly partWindowMs: number;
    readonly steps: Readonly<Record<string, Readonly<Record<Outcome, readonly number[]>>>>;
    readonly parts: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, Values>>>>>>;
  };
  readonly goals?: readonly Goal[];
  readonly incidents?: readonly {
    readonly part: string;
    readonly atMs: number;
    readonly untilMs: number | null;
    readonly updatedAfterMs?: number | null;
    readonly harm?: { readonly count: number };
    readonly blast?: { readonly inside: { readonly requests: number } } | null;
  }[];
  readonly findings?: readonly Claim[];
  readonly books?: Readonly<
    Record<
      string,
      {
        readonly late: number;
        readonly missing: number;
        readonly owed: number;
        readonly lost: number;
        readonly dead: number;
        readonly written: number;
        readonly publishedTwice?: number;
        readonly writtenTwice?: number;
        readonly duplicatesStopped?: number;
      }
    >
  >;
  readonly money: { readonly lateCredits: number; readonly missingCredits: number };
  readonly costs?: { readonly total: number };
  readonly scenario: {
    readonly resolved: {
      readonly faults?: readonly Entry[];
      readonly traffic: Readonly<Record<string, Curve>>;
      readonly actions?: readonly { readonly at: number }[];
      readonly switches?: readonly Entry[];
      readonly requests?: Entry;
      readonly services?: Entry;
      readonly partners?: Entry;
      readonly words?: Entry;
      readonly items?: Readonly<Record<string, { readonly count: number; readonly stock?: number }>>;
    };
  };
}

export type Fault = Entry & { readonly at: number; readonly for?: number };

export interface Round {
  readonly at: number;
  readonly frames: readonly { readonly after: number; readonly rate: number }[];
}

export interface Curve {
  readonly background: readonly { readonly from: number; readonly to: number; readonly rate: number }[];
  readonly rounds: readonly Round[];
}

type Outcome = "offered" | "attempts" | "full" | "degraded" | "refused" | "failed" | "inFlight";

export interface Goal {
  readonly figure?: string;
  readonly unsettled?: string;
  readonly id: string;
  readonly isKept: boolean | null;
  readonly value: number | null;
  readonly max: number | null;
  readonly min: number | null;
}

/** A finding, with the change whose run proves it. */
export interface Claim {
  readonly question?: string;
  readonly text: string;
  readonly set?: readonly string[];
}

/** Runs the system with changes, as `--set` takes them, and perhaps another seed or scale, and returns its `result.json`. */
export type Simulate = (
  set: readonly string[],
  other?: { readonly seed: string; readonly k: number },
) => Promise<Json>;

/** A form of sentence, and its check. The check returns what is wrong, or `true` if the sentence holds. */
export type Form<Context> = readonly [
  pattern: string,
  check: (context: Context, ...parts: string[]) => Verdict | Promise<Verdict>,
];
export type Verdict = true | string;

/** Checks a sentence by the first form that fits it. */
export async function checked<Context>(
  forms: readonly Form<Context>[],
  context: Context,
  sentence: string,
): Promise<Verdict> {
  for (const [pattern, check] of forms) {
    const found = new RegExp(`^${pattern}$`).exec(sentence);
    if (found !== null) return check(context, ...found.slice(1).map((part = "") => part));
  }
  return `no form of sentence: ${sentence}`;
}

export const COUNT = String.raw`([\d.,]+(?: (?:million|billion))?)`;
export const DURATION = String.raw`((?:[\d.]+ (?:ms|s|min|h) ?)+?)`;

export const numberIn = (text: string): number =>
  Number(text.replace(/[^\d.]/g, "")) * (text.endsWith("billion") ? 1e9 : text.endsWith("million") ? 1e6 : 1);

export const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);

const UNITS_MS: Counts = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 };
export const msIn = (duration: string): number =>
  sum(
    [...duration.matchAll(/([\d.]+) (\w+)/g)].map(
      ([, number, unit = ""]) => Number(number) * (UNITS_MS[unit] ?? Number.NaN),
    ),
  );

const DAY_MS = 86_400_000;

/** A time of day in milliseconds of the run. Runs may pass midnight. */
export function msAt({ clock }: Json, time: string): number {
  const ms = Date.parse(`${clock.start.slice(0, 10)}T${time}Z`) - Date.parse(`${clock.start}Z`);
  return ms + DAY_MS * Math.round(((clock.fromMs + clock.endedMs) / 2 - ms) / DAY_MS);
}

/** "9 in 10", "nearly all" */
export function shareIn(text: string): number {
  const [, part, whole] = /^(\d+) in ([\d,]+)$/.exec(text) ?? [];
  return whole === undefined ? (text.endsWith("all") ? 1 : Number.NaN) : Number(part) / numberIn(whole);
}

const sumOver = (
  run: Json,
  kinds: readonly string[] | undefined,
  count: (totals: Json["totals"][string]) => number,
): number =>
  sum(
    Object.entries(run.totals).map(([step, totals]) => (kinds?.includes(step) === false ? 0 : count(totals))),
  );

export const offeredOf = (run: Json, kinds?: readonly string[]): number =>
  sumOver(run, kinds, ({ offered }) => offered);
const answeredOf = (run: Json, kinds?: readonly string[]): number =>
  sumOver(run, kinds, ({ answered }) => answered.full + answered.degraded);
/** Requests that were sent and not answered: the balance, not the counters of failures. */
export const lostOf = (run: Json, kinds?: readonly string[]): number =>
  offeredOf(run, kinds) - answeredOf(run, kinds);

/** Counts of a time. Requests that still wait when the run ends are lost in its last window. */
export function between(run: Json, fromMs: number, toMs: number, kinds = Object.keys(run.totals)) {
  const { series } = run;
  const [from, to] = [fromMs, toMs].map((ms) =>
    Math.max(0, Math.ceil((ms - series.fromMs) / series.stepWindowMs)),
  ) as [number, number];
  const all = kinds.flatMap((step) => series.steps[step] ?? []);
  const count = (...outcomes: Outcome[]) =>
    sum(all.flatMap((step) => outcomes.flatMap((outcome) => step[outcome].slice(from, to))));
  const waiting = sum(all.map(({ inFlight }) => (to >= inFlight.length ? (inFlight.at(-1) ?? 0) : 0)));
  const lost = count("refused", "failed") + waiting;
  const answered = count("full", "degraded");
  return {
    lost,
    waiting,
    answered,
    degraded: count("degraded"),
    share: lost / (lost + answered),
    offered: count("offered"),
    attempts: count("attempts"),
  };
}

/** The ids in "a, b and 3 more", with or without quotes, and the number of all. */
export function idsIn(list: string): { ids: string[]; count: number } {
  const [, named = list, more = "0"] = /^(.+) and (\d+) more$/.exec(list) ?? [];
  const ids = named.replace(/[“”]/g, "").split(/, | and /);
  return { ids, count: ids.length + Number(more) };
}
