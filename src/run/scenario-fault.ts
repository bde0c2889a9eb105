import { compileDistribution } from "../kernel/compile-distribution.ts";
import type { StandstillError } from "../kernel/standstill.ts";
import { clockText } from "../result/text/clock-text.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** An error in a scenario that appears only when it runs. The message is for the author of the scenario. */
export class ScenarioFault extends Error {
  override readonly name = "ScenarioFault";
  /** The key whose value must change; empty if there is none. */
  readonly path: readonly (string | number)[];

  constructor(message: string, path: readonly (string | number)[]) {
    super(message);
    this.path = path;
  }
}

const EVENTS_SHOWN = 3;

/** A delay of 0 that lets time stand still. */
export interface NoDelay {
  path: readonly (string | number)[];
  text: string;
}

/** Turns an error that the scenario caused into a `ScenarioFault`. Returns any other error unchanged. */
export function inWordsOf(scenario: Scenario, error: unknown): unknown {
  if (isOutOfMemory(error))
    return new ScenarioFault("the run does not fit into memory; use less traffic, or a coarser --scale", []);
  if (!isStandstill(error)) return error;
  const delays = noDelays(scenario);
  // If every user pauses somewhere, the endless loop is a bug in hongbao.
  if (delays.length === 0) return error;
  return standstillFault(error, clockText(scenario.run.from, error.timeMs).slice(11), delays);
}

/** V8 has no class or code for a failed allocation. */
export const isOutOfMemory = (error: unknown): boolean =>
  error instanceof Error &&
  (error.name === "TableFullError" || error.message === "Array buffer allocation failed");

/** The error for simulated time that stands still, with the delays of 0 that cause it. */
export function standstillFault(
  error: StandstillError,
  at: string,
  delays: readonly NoDelay[],
): ScenarioFault {
  const [first] = delays;
  const events = error.events.slice(0, EVENTS_SHOWN).map((name) => `"${name}"`);
  const why =
    first === undefined
      ? "; add a delay above 0 to the path of these requests"
      : `, with 0 for ${delays.map(({ text }) => text).join(", ")}; set ${first.text} above 0`;
  return new ScenarioFault(
    `simulated time does not advance at ${at}: events trigger each other in an endless loop (${events.join(", ")})${why}`,
    first?.path ?? [],
  );
}

/** Whether simulated time stood still. It compares names, because errors from another thread lose their class. */
export function isStandstill(error: unknown): error is StandstillError {
  return error instanceof Error && error.name === "StandstillError";
}

/**
 * The delays of 0 for users who retry forever. Their own pause comes first, because changing it is enough.
 */
function noDelays({ client, carriers }: Scenario): NoDelay[] {
  const { again, later, retryPause } = client;
  const isZero = (pause: typeof again.pause) => compileDistribution(pause).mean === 0;
  const pauses = [
    ...(again.afterBusy + again.afterFailure > 0 && isZero(again.pause)
      ? [["client", "again", "pause"]]
      : []),
    ...(later.share > 0 && isZero(later.pause) ? [["client", "later", "pause"]] : []),
  ];
  if (pauses.length === 0) return [];
  const otherDelays = [
    ...(retryPause === 0 ? [["client", "retryPause"]] : []),
    ...(carriers.cityRtt === 0 ? [["carriers", "cityRtt"]] : []),
  ];
  return [...pauses, ...otherDelays].map((path) => ({ path, text: path.join(".") }));
}
