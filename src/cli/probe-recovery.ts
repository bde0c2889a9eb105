import { durationText, percentText, rateText } from "../result/number-text.ts";
import type { Result } from "../result/result.ts";
import type { RecoveryProbe } from "../result/schema/recovery-probe.ts";
import { timeOfDay } from "../result/text/clock-text.ts";
import { terminalTable } from "../result/text/terminal-table.ts";
import { wrapped } from "../result/text/terminal-text.ts";
import type { RunOptions } from "../run/run-options.ts";
import type { LoadedScenario } from "./engine.ts";
import { writeFiles } from "./files/output-folder.ts";
import type { ProgressLine } from "./terminal/progress-line.ts";

/** Name of the output file. */
const FILE = "recovery.json";

/**
 * Runs the scenario at other loads to find the limit of its recovery. Writes the outcomes and returns them as lines of text.
 */
export async function probeRecovery(
  scenario: LoadedScenario,
  options: RunOptions,
  result: Result,
  folder: string,
  progress: ProgressLine | undefined,
): Promise<string[]> {
  const isInterrupted = () => options.shouldStop?.() === true;
  const probe = await scenario.probeRecovery(options, result, ({ factor, afterMs }) => {
    if (isInterrupted()) return;
    progress?.note(`${percentText(factor)} of the load: ${afterMs === null ? "not " : ""}recovered`);
  });
  if (isInterrupted()) return ["Interrupted: the recovery was not determined."];
  await writeFiles(folder, [{ name: FILE, text: () => `${JSON.stringify(probe, null, 2)}\n` }]);
  return [...recoveryLines(probe, scenario.start), `Wrote ${FILE} to ${folder}`];
}

/** The outcome as text: the load at which the system no longer recovers, then a line for each load. */
function recoveryLines(probe: RecoveryProbe, start: string): string[] {
  const { trigger, untilMs, tries, holds, fails } = probe;
  const load = (factor: number) => loadText(probe, factor);
  const rows = tries.map(({ factor, afterMs }) => [
    `  ${load(factor)}`,
    afterMs === null
      ? `not recovered by ${timeOfDay(start, untilMs)}`
      : afterMs === 0
        ? "recovered at once"
        : `recovered after ${durationText(afterMs)}`,
  ]);
  const name = `“${trigger.name}”`;
  const conclusion =
    fails === null
      ? `The system recovers from ${name} at every load that was tested.`
      : holds === null
        ? `The system does not recover from ${name} at any load that was tested.`
        : `The system recovers from ${name} at up to ${load(holds)}, but not at ${percentText(fails)} or more.`;
  return [
    ...wrapped(conclusion),
    ...terminalTable({ caption: "", columns: [], rows }),
    ...wrapped(
      `Recovered means that at least 99 % of core requests get a response. Times count from the end of ${name} at ${timeOfDay(start, trigger.overMs)}.`,
    ),
  ];
}

function loadText({ trigger, steadyRps }: RecoveryProbe, factor: number): string {
  return trigger.varied === "traffic"
    ? `${percentText(factor)} of the current load`
    : `${percentText(factor)} of the background traffic (${rateText(steadyRps * factor)})`;
}
