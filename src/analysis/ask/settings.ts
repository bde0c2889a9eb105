import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import { triedText } from "../../findings/trial-text.ts";
import { pathOf } from "../../result/override-path.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { drawbackOf, effectOf } from "../fixes/drawbacks.ts";
import { quickFixes } from "../fixes/find-fixes.ts";
import { type Found, fixRecord } from "../fixes/fix-list.ts";
import { worsensQuietDay } from "../fixes/quiet-day.ts";
import { isRetry, riskyFindings, settings } from "../fixes/setting-ranges.ts";
import { amountText, betterValueText, rangesData, tunedChange } from "../fixes/setting-words.ts";
import { inOtherDisturbances, withManyRuns } from "../fixes/stress-tests.ts";
import { heldAt } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { remedyOf, tryOf } from "./cure.ts";

/** Settings that would meet missed goals, then the ranges in which the others meet all goals. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { own, screen, ranges, risky, free } = await settings(trials, scenario);
  const result = await trials.result();
  const missed = own.goalsThatAre("missed");
  const search = { trials, scenario };
  const better: Found[] = [];
  const rejected: string[] = [];
  for (const range of ranges) {
    if (range.better === undefined) continue;
    const { outcome, overrides } = range.better;
    const isWorsening = await worsensQuietDay(search, overrides, screen.k);
    const drawback = isWorsening ? ({ kind: "harmsQuietDay" } as const) : drawbackOf(own, outcome);
    const goals = missed.filter((goal) => outcome.stateOf(goal) === "kept");
    if (drawback === undefined) {
      const change = { ...tunedChange(scenario, range), overrides };
      const cure = trials.withEvidence(fixRecord(result, own, outcome, { ...change, goals }));
      const found = { change, cure, outcome, place: Number(range.isSwitchedOff === true) };
      better.push(await inOtherDisturbances(search, own, await withManyRuns(search, own, found)));
    } else rejected.push(triedText({ what: betterValueText(range), ...effectOf(own, outcome, drawback) }));
  }
  const unmetBy = (cures: readonly Found[], goals: readonly string[] = missed) =>
    goals.filter((goal) => !cures.some(({ cure }) => cure.goals.includes(goal)));
  // A value with a condition, or one that switches a safeguard off, is a last resort.
  const plain = better.filter(({ cure, place }) => cure.condition === undefined && place === 0);
  const combined = await settingCures(trials, scenario, unmetBy(plain));
  const cures = [...new Set([...combined, ...plain, ...better])].sort(
    (a, b) => b.cure.goals.length - a.cure.goals.length,
  );
  const left = unmetBy(cures);
  const isMetByLuck = (goal: string) => cures.some(({ cure }) => cure.unconfirmedGoals?.includes(goal));
  const close = own.marginalGoals;
  const advised = cures.flatMap(({ cure }) => cure.set.map(pathOf));
  const good = ranges.filter(({ isGood, dial }) => isGood && !advised.includes(dial.path));
  const findings: AnswerFinding[] = [
    ...cures.flatMap((found) => remedyOf(scenario, result, found)),
    {
      kind: "unmet",
      all: left.filter((goal) => !isMetByLuck(goal)),
      tried: risky.some(({ goals }) => goals.some((goal) => left.includes(goal)))
        ? "advisable setting"
        : "single setting",
    },
    ...riskyFindings(risky, left),
    { kind: "tried", all: rejected },
    ...good.map((range): AnswerFinding => {
      const { path, text } = range.dial;
      const amount = amountText(range);
      if (amount === text)
        return {
          kind: isRetry(range.dial) && text !== "0" ? "neededRetries" : "noLeeway",
          all: [`${path} (now ${text})`],
        };
      const holds = `if ${path} is ${amount} (now ${text})`;
      const ends = [range.from, range.to].flatMap((end) => end?.outcome ?? []);
      // Goals that are left out end a range, too, so the others would seem to end there. So do repeated messages.
      return missed.length + close.length === 0 && !ends.some((end) => end.totalOf("twice") > 0)
        ? { kind: "limit", holds: heldAt(holds, [own, ...ends], screen.unjudged) }
        : { kind: "noWorse", setting: path, range: amount, now: text };
    }),
    {
      kind: missed.length > 0 ? "noFix" : "idle",
      // Without a goal that could be judged, nothing is known of any effect.
      all:
        screen.goals.length === 0
          ? []
          : free.map(({ path }) => path).filter((path) => !advised.includes(path)),
    },
    { kind: "eachAlone", all: good.length > 1 ? good.map(({ dial }) => dial.path) : [] },
    { kind: "unjudged", all: unmetBy(cures, screen.unjudged) },
    { kind: "close", all: unmetBy(cures, close) },
  ];
  return {
    tone: missed.length === 0 ? "good" : cures.length > 0 ? "warn" : "bad",
    findings,
    tries: [{ what: "unchanged", outcome: own }, ...cures.map(tryOf)],
    more: { settings: rangesData(ranges) },
  };
}

/** Changes of settings that meet a goal which no single value meets, such as calls that fail at once when the pool is full. */
async function settingCures(
  trials: Trials,
  scenario: Scenario,
  goals: readonly string[],
): Promise<readonly Found[]> {
  if (goals.length === 0) return [];
  const { cures } = await quickFixes(trials, scenario);
  const isSetting = ({ cure }: Found) =>
    cure.more.length === 0 && cure.condition === undefined && cure.standby === undefined;
  return cures.filter((found) => isSetting(found) && found.cure.goals.some((goal) => goals.includes(goal)));
}
