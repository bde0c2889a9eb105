import { sum } from "d3-array";
import { estimateLoad } from "../../scenario/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Trials } from "../trials.ts";
import { lengthsOf } from "./recovery-limit.ts";
import { disturbanceOf } from "./trouble.ts";
import { TroubleRuns } from "./trouble-runs.ts";

/** Maximum number of parts that fail in turn: those with most calls. */
const PARTS_MAX = 8;
/** Number of runs to leave for the limit of the weakest part. */
const LEFT_OVER = 10;
/** The comparison ends when the durations that parts are compared by differ by less than this factor. */
const CLOSE = 1.5;

/**
 * For a scenario without trouble: the part whose silence the system survives for the shortest time, and the parts whose silence it survives
 * however long it lasts.
 */
export async function weakestPart(
  trials: Trials,
  scenario: Scenario,
  runs: TroubleRuns["runs"],
): Promise<{ weakest: TroubleRuns; harmless: string[] } | undefined> {
  const { services, partners } = estimateLoad(scenario);
  const { fromMs, toMs } = trials.setup.window;
  const called = (kind: string, key: string, parts: typeof services | typeof partners) =>
    [...parts].map(([name, { loads }]) => ({
      ...{ name, fault: `{kind: ${kind}, ${key}: ${name}` },
      calls: sum(loads, ({ rateRps }) => rateRps),
    }));
  const parts = [...called("grayService", "service", services), ...called("grayPartner", "partner", partners)]
    .filter(({ calls }) => calls > 0)
    .sort((a, b) => b.calls - a.calls)
    .slice(0, PARTS_MAX);
  const all = parts.flatMap(({ name, fault }) => {
    const sets = [`faults=[${fault}, silent: 100%, at: ${Math.round((fromMs + toMs) / 2)}ms, for: 30s}]`];
    if (!trials.isValid(sets)) return [];
    const disturbance = disturbanceOf(trials.scenarioAt(sets) as Scenario, fromMs, toMs);
    return disturbance === undefined
      ? []
      : [{ name, runs: new TroubleRuns(trials, disturbance, sets, runs) }];
  });
  const [first] = all;
  if (first === undefined) return undefined;
  // A run without trouble decides the scale of all.
  await first.runs.isWell();
  for (const part of all) part.runs.k = first.runs.k;
  const { shortest, longest } = lengthsOf(first.runs.disturbance);
  const partsWithoutRecovery = async (parts: typeof all, lastsMs: number) => {
    const isBack = await Promise.all(parts.map((part) => part.runs.recovers(1, lastsMs)));
    return parts.filter((_, i) => !isBack[i]);
  };
  let weak = await partsWithoutRecovery(all, longest);
  const harmless = all.filter((part) => !weak.includes(part));
  let [holds, fails] = [shortest, longest];
  while (weak.length > 1 && fails / holds > CLOSE && runs.left - weak.length >= LEFT_OVER) {
    const middle = Math.sqrt(holds * fails);
    const still = await partsWithoutRecovery(weak, middle);
    if (still.length > 0) [weak, fails] = [still, middle];
    else holds = middle;
  }
  const [weakest = first] = weak;
  return {
    weakest: weakest.runs,
    harmless: harmless.filter((part) => part !== weakest).map(({ name }) => name),
  };
}
