import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/**
 * A night in which each request calls a partner of its own, and each partner fails a share of its calls for half of the time. One
 * request in a hundred may go unanswered. A partner without a loss answers later, by so little that nobody notices.
 *
 * @param losses the share of all requests that each partner's fault costs
 */
export function plantedText(losses: readonly number[], { seconds = 60 } = {}): string {
  const each = <T>(figureOf: (i: number, loss: number) => T): T[] =>
    losses.map((loss, i) => figureOf(i, loss));
  const failures = (loss: number) => `${Math.min(100, 2 * 100 * loss * losses.length)}%`;
  return `version: 1
name: planted causes
defaults: neutral
run: {to: ${seconds}s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic:
${each((i) => `  ask${i}: {background: [{from: 0s, to: ${seconds}s, rate: ${400 / losses.length}/s}]}`).join("\n")}
partners:
${each((i) => `  p${i}: {serviceTime: 20ms, connections: 100}`).join("\n")}
requests:
${each((i) => `  ask${i}: {does: [call: p${i}]}`).join("\n")}
faults:
${each((i, loss) => `  - {kind: grayPartner, partner: p${i}, failures: ${failures(loss)}, delay: 1ms, at: ${seconds / 4 + i / 10}s, for: ${seconds / 2}s}`).join("\n")}
budgets:
  - {id: answered, figure: availability, min: 99%}
`;
}

/** The planted scenario, read with some overrides. */
export function plantedNight(
  ...args: Parameters<typeof plantedText>
): (overrides: readonly string[]) => Scenario {
  const text = plantedText(...args);
  return (overrides) => withGoals(scenarioOf(text, overrides));
}

/** Trials of a night in this process. */
export function trialsOf(
  read: (overrides: readonly string[]) => Scenario,
  seed: string,
  runsMax = 1000,
): Trials {
  return new Trials(
    { overrides: [], read, window: windowOf(read([])), seeds: seedsOf(seed, 20) },
    { version: "test", store: memoryStore(), executor: inProcess(), runsMax },
  );
}
