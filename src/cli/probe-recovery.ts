import { timeOfDay } from "../result/clock-text.ts";
import { timesText } from "../result/figure-text.ts";
import { durationText, rateText } from "../result/number-text.ts";
import type { RecoveryProbe } from "../result/recovery-probe.ts";
import type { Result } from "../result/result.ts";
import { terminalTable } from "../result/terminal-table.ts";
import type { RunOptions } from "../run/run-options.ts";
import type { LoadedScenario } from "./engine.ts";
import { writeFiles } from "./output-folder.ts";
import type { ProgressLine } from "./progress-line.ts";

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
    progress?.note(
      `${timesText(factor)} the load: requests are ${afterMs === null ? "not " : ""}answered again`,
    );
  });
  if (isInterrupted()) return ["Interrupted: the recovery was not determined."];
  await writeFiles(folder, [{ name: FILE, text: () => `${JSON.stringify(probe, null, 2)}\n` }]);
  return [...recoveryLines(probe, scenario.start), `Wrote ${FILE} to ${folder}`];
}

/** The outcome as text: a line for each load, and the load at which it changes. */
function recoveryLines(probe: RecoveryProbe, start: string): string[] {
  const { trigger, untilMs, tries, holds, fails } = probe;
  const load = (factor: number) => loadText(probe, factor);
  const rows = tries.map(({ factor, afterMs }) => [
    `  ${load(factor)}`,
    afterMs === null
      ? `not answered again by ${timeOfDay(start, untilMs)}`
      : afterMs === 0
        ? "answered at once"
        : `answered again after ${durationText(afterMs)}`,
  ]);
  const conclusion =
    fails === null
      ? "Requests are answered again at every load that was tried."
      : holds === null
        ? "Requests are not answered again at any load that was tried."
        : `Requests are answered again at up to ${load(holds)}, but not at ${load(fails)} or more.`;
  return [
    `After "${trigger.name}", over at ${timeOfDay(start, trigger.overMs)}, when 99 % of the core requests are answered:`,
    ...terminalTable({ caption: "", columns: [], rows }),
    conclusion,
  ];
}

function loadText({ trigger, steadyRps }: RecoveryProbe, factor: number): string {
  const times = timesText(factor);
  return trigger.varied === "traffic"
    ? `${times} all traffic`
    : `${times} the background (${rateText(steadyRps * factor)})`;
}
