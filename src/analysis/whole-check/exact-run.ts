/**
 * Confirms provisional verdicts with an exact run: one run at 1/1, with the scenario's seed. A small file always gets it, and a larger file if
 * a verdict is in doubt. If that run disagrees, the verdicts come from further runs at 1/1.
 */

import { sum } from "d3-array";
import { durationOf } from "../../scenario/reasoning/scale/run-cost.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Verdict } from "../check/check-report.ts";
import { isClearMiss, isInsideInterval, isUntested } from "../check/close-verdict.ts";
import { agrees, includesLimit, isSameLimit, isWithinLimit, type Standing } from "../check/exact-verdict.ts";
import { REPLICATIONS_MIN } from "../check/limit.ts";
import { atScale } from "../execute/at-scale.ts";
import { exactRequests, isAlwaysAffordable, simulatedSpan } from "./exact-allowance.ts";
import { disagreementText, exactRunText, provisionalText } from "./exact-texts.ts";
import { failsClearly, type Judging, type ScaledRuns } from "./judging.ts";
import { knownDoubts, nearAtHeavierLoad, withHeavierLoad } from "./scale-doubts.ts";
import type { CheckSubject } from "./terms.ts";

interface Standings<Found> {
  /** The runs whose verdicts count. */
  readonly found: Found;
  /** Later runs that an interruption or an error has ended. */
  readonly cutShort?: Found;
  standingOf(verdict: Verdict): Standing;
  readonly inDoubt?: readonly Verdict[];
  /** Number of runs at 1/1. */
  readonly exactRuns?: number;
}

const ESTIMATE: Standing = { kind: "estimate" };

const confirmableIn = ({ verdicts }: ScaledRuns): Verdict[] =>
  verdicts.filter((verdict) => !isUntested(verdict) && !isClearMiss(verdict));

const endedBy = <Found>(cutShort: Found, found: Found): Standings<Found> => ({
  found,
  cutShort,
  standingOf: () => ({ kind: "cutShort" }),
});

/** Number of requests of one seed at 1/1. */
const requestsOfSeed = (scenarios: readonly Scenario[], { window }: CheckSubject): number =>
  sum(scenarios, (scenario) => exactRequests(scenario, window));

export async function confirmAtFullScale<Subject extends CheckSubject, Found extends ScaledRuns>(
  found: Found,
  subject: Subject,
  judging: Judging<Subject, Found>,
): Promise<Standings<Found>> {
  const { run, scenarios, allowance } = judging;
  const { window, acceptsLargeEstimates } = subject;
  const scenario = subject.scenario as Scenario;
  if (found.isCutShort) return endedBy(found, found);
  const isSmall = scenarios.every((one) => isAlwaysAffordable(one, window));
  if (acceptsLargeEstimates && !isSmall) return { found, standingOf: () => ESTIMATE };

  const inDoubt = knownDoubts(found, scenario);
  const ifInDoubt = (standing: Standing): Standings<Found> => ({
    found,
    inDoubt,
    standingOf: (verdict) => (includesLimit(inDoubt, verdict) ? standing : ESTIMATE),
  });
  if (failsClearly(found)) return ifInDoubt({ kind: "besideMiss" });
  // A change does not depend on the load in the same way, and is confirmed only if it is close.
  const levels = confirmableIn(found).filter(({ change }) => change === undefined);
  const isAffordable = allowance.runsOf(requestsOfSeed(scenarios, subject)) > 0;
  // One doubt is enough for an exact run, which then confirms all verdicts.
  const isRunDue = isAffordable && (inDoubt.length > 0 || (isSmall && levels.length > 0));
  const clearPasses = levels.filter((verdict) => !inDoubt.includes(verdict));
  if (!isRunDue && clearPasses.length > 0) {
    const heavier = await run({ ...subject, scenario: withHeavierLoad(scenario) }, 1);
    if (heavier.isCutShort) return endedBy(heavier, found);
    inDoubt.push(...nearAtHeavierLoad(clearPasses, heavier, scenario));
  }

  if (isRunDue || (isAffordable && inDoubt.length > 0)) {
    const durationMs = durationOf(
      scenarios.map((one) => ({ scenario: one, ...simulatedSpan(one, window), k: 1, runs: 1 })),
    );
    const { k = 1 } = window;
    await judging.announce(
      `${provisionalText(found.verdicts, k)}\n${exactRunText(inDoubt, isSmall, durationMs, k)}`,
    );
    return { ...(await afterExactRun(found, subject, judging)), inDoubt };
  }
  return ifInDoubt({ kind: "tooLarge", k: window.k ?? 1 });
}

async function afterExactRun<Subject extends CheckSubject, Found extends ScaledRuns>(
  found: Found,
  subject: Subject,
  judging: Judging<Subject, Found>,
): Promise<Standings<Found>> {
  const { run, scenarios, allowance, seedsMin, announce, beginStages, following } = judging;
  const requests = requestsOfSeed(scenarios, subject);
  const seedsMax = allowance.runsOf(requests);
  beginStages([{ name: "confirming at 1/1", isForeseen: true }, ...following]);
  const exact = await run(atScale(subject, 1), 1);
  if (exact.isCutShort) return endedBy(exact, found);

  const isComplete = exact.replications.every(({ complete }) => complete);
  const readingsOf = (verdict: Verdict) =>
    isComplete ? [...exact.verdicts, ...exact.atEnds].filter((one) => isSameLimit(one, verdict)) : [];
  const confirmable = confirmableIn(found);
  const agreed = confirmable.filter((verdict) => agrees(verdict, readingsOf(verdict)));
  const disputed = confirmable.filter((verdict) => !agreed.includes(verdict));
  const hasFailed = agreed.some(({ verdict, severity }) => verdict === "fail" && severity === "error");
  if (disputed.length === 0 || hasFailed || !isComplete || seedsMax < seedsMin) {
    allowance.spend(requests);
    const standingOf = (verdict: Verdict): Standing => {
      if (!includesLimit(disputed, verdict))
        return includesLimit(agreed, verdict) ? { kind: "confirmed" } : ESTIMATE;
      const readings = readingsOf(verdict);
      return { kind: "contradicted", exact: readings.find((one) => !isWithinLimit(one)) ?? readings[0] };
    };
    return { found, standingOf, exactRuns: exact.replications.length };
  }

  await announce(disagreementText(disputed, seedsMax));
  return goOnAtFullScale(found, subject, judging, seedsMax);
}

/** Replaces the scaled verdicts by those of runs at 1/1. */
async function goOnAtFullScale<Subject extends CheckSubject, Found extends ScaledRuns>(
  found: Found,
  subject: Subject,
  { run, scenarios, allowance, beginStages, following }: Judging<Subject, Found>,
  seedsMax: number,
): Promise<Standings<Found>> {
  beginStages([{ name: "scale 1/1", isForeseen: true }, ...following]);
  const real = await run(atScale(subject, 1), seedsMax);
  if (real.isCutShort) return endedBy(real, found);
  const exactRuns = real.replications.length;
  allowance.spend((requestsOfSeed(scenarios, subject) * exactRuns) / scenarios.length);
  const standingOf = (verdict: Verdict): Standing => {
    const scaled = found.verdicts.find((one) => isSameLimit(one, verdict));
    // A few quiet runs do not refute scaled runs of which some missed by far.
    const mayBeLuck =
      verdict.verdict === "pass" && scaled?.isDecidedByChance && verdict.replications < REPLICATIONS_MIN;
    if (verdict.replications < seedsMax || !(mayBeLuck || isInsideInterval(verdict)))
      return { kind: "confirmed" };
    return { kind: "outOfRuns", passesAt: scaled?.verdict === "pass" ? subject.window.k : undefined };
  };
  return { found: real, standingOf, exactRuns };
}
