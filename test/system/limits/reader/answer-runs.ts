import { type Fault, idsIn, type Json, type Simulate, type Verdict } from "./figures.ts";

/** The members of an answer's JSON that are read. */
export interface Answer {
  readonly question: string;
  readonly findings?:
    | readonly { readonly kind: string; readonly text: string; readonly set?: string[] | undefined }[]
    | undefined;
  readonly tries: readonly {
    readonly set: readonly string[];
    readonly k: number;
    readonly seeds: readonly string[];
  }[];
  readonly plan?: { readonly at: string } | undefined;
  readonly guesses?: { readonly quiet?: readonly string[] | undefined } | undefined;
}

/** An answer while its sentences are read. */
export interface Asked extends Runs {
  readonly answer: Answer;
}

/** The unchanged run of a scenario, and a way to run it with changes. */
export interface Runs {
  readonly own: Json;
  readonly simulate: Simulate;
  /** Whether the scenario accepts these changes. */
  readonly isValid: (set: readonly string[]) => boolean;
}

export type Changes = readonly string[];

/** Seeds that no search uses. */
export const NEW_SEEDS = ["new/1", "new/2", "new/3"];

/** Whether something is so in the run that a user would try, or else with every new seed. */
export async function isSeen(asked: Runs, set: Changes, isSo: (run: Json) => boolean): Promise<boolean> {
  return isSo(await asked.simulate(set)) || isAlways(asked, set, isSo);
}

export async function isAlways(
  { own, simulate }: Runs,
  set: Changes,
  isSo: (run: Json) => boolean,
): Promise<boolean> {
  for (const seed of NEW_SEEDS) if (!isSo(await simulate(set, { seed, k: own.scale.k }))) return false;
  return true;
}

export const goalsOf = (run: Json): string[] => (run.goals ?? []).map(({ id }) => id);

/** Whether a run calls a goal met or missed; null if it is undecided. */
export const verdictOn = (run: Json, goal: string): boolean | null =>
  run.goals?.find(({ id }) => id === goal)?.isKept ?? null;

export const goalsIn = (text: string): string[] => idsIn(text.replace(/^budgets? /i, "")).ids;

/** No variant has the opposite verdict on any of these goals. */
export async function haveVerdict(
  asked: Runs,
  variants: readonly Changes[],
  goals: readonly string[],
  isMet: boolean,
): Promise<Verdict> {
  for (const set of variants.filter(asked.isValid))
    for (const goal of goals)
      if (await isSeen(asked, set, (run) => verdictOn(run, goal) === !isMet))
        return `${goal} is ${isMet ? "missed" : "met"} with ${set.join(" ") || "no change"}`;
  return true;
}

/** The first verdict that is not `true`. */
export async function allOf(...checks: (() => Verdict | Promise<Verdict>)[]): Promise<Verdict> {
  for (const check of checks) {
    const verdict = await check();
    if (verdict !== true) return verdict;
  }
  return true;
}

export const faultsOf = ({ own }: Runs) => (own.scenario.resolved.faults ?? []) as readonly Fault[];

/** Switches off all faults but one. */
export const withoutFaults = (asked: Runs, but?: Fault): Changes =>
  faultsOf(asked).flatMap((fault, i) => (fault === but ? [] : [`faults.${i}.off=true`]));

export const msText = (ms: number): string => `${Math.round(ms)}ms`;
