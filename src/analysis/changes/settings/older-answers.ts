import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { isDatabase } from "../../../scenario/databases/is-database.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { callsChangeData } from "../../../scenario/services/work.ts";
import { share } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import { answerableShare } from "../lacking.ts";
import { blockingCalls } from "./blocking-calls.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";

/** Number of popular responses that a cache keeps. */
const ENTRIES = 1000;
/** Largest share of the calls that may ask for popular responses. */
const POPULAR_MAX = 0.9;

/** Caches before services that a spike has saturated. Where a fault hits a service, older answers are a condition of answering without it. */
export function olderAnswers(scenario: Scenario, result: Result): SettingChange[] {
  const { services = {} } = scenario;
  const faultyParts = partsHit(scenario);
  return blockingCalls(scenario, result).flatMap((calls): SettingChange[] => {
    const [{ to = "" } = {}] = calls;
    const some = calls.filter(({ terms }) => terms?.cache === undefined);
    if (services[to] === undefined || faultyParts.has(to) || some.length === 0) return [];
    if (some.some(({ from }) => callsChangeData(from, to, scenario))) return [];
    // A cache answers every kind of work, and some transactions of a database change data.
    const { does } = services[to];
    if (isDatabase(to, scenario) && !Array.isArray(does) && Object.keys(does).length > 1) return [];
    // Only the users' requests tell how many calls a cache saves, so the share that is needed is a condition.
    const saved = Number((1 - (answerableShare(scenario, [to]) ?? 1)).toFixed(2));
    if (saved === 0 || saved > POPULAR_MAX) return [];
    const popular = share.print(saved);
    const callers = listText(some.map(({ from }) => from));
    return [
      {
        what: `a cache for popular responses of ${to}`,
        overrides: some.map(
          ({ from }) => `services.${from}.calls.${to}.cache={hit: ${popular}, entries: ${ENTRIES}}`,
        ),
        condition: onlyIf("isCacheable", saved, callers, to),
      },
    ];
  });
}
