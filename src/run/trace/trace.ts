import type { RequestTrace, TraceFilter } from "../../model/trace/story.ts";
import { TraceRecorder } from "../../model/trace/story-book.ts";
import { recordTraces } from "../../model/trace/witness.ts";
import { World } from "../../model/world.ts";
import { partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasCells } from "../../scenario/services/shards.ts";
import { advance } from "../advance.ts";
import { withRehearsedPromotions } from "../databases/rehearse-promotions.ts";
import { interruptible } from "../interruptible.ts";
import { type RunOptions, worldOptionsOf } from "../run-options.ts";
import { inWordsOf } from "../scenario-fault.ts";

export type { TraceFilter };

export interface TraceResult {
  stories: RequestTrace[];
  /** Number of followed requests by how they ended, including those in `stories`. */
  ended: Readonly<Record<RequestTrace["ending"], number>>;
  /** End of the simulated time, which is no longer than necessary [ms since the scenario's start]. */
  untilMs: number;
}

/** Simulates a scenario like `run`, but on one thread, until the requested traces are complete. */
export async function trace(
  scenario: Scenario,
  wanted: TraceFilter,
  options: RunOptions = {},
): Promise<TraceResult> {
  const inWords = (error: unknown) => {
    throw inWordsOf(scenario, error);
  };
  const planned = worldOptionsOf(scenario, options);
  const worldOptions = await withRehearsedPromotions(scenario, planned, options).catch(inWords);
  const build = () => new World(scenario, worldOptions);
  const world = await interruptible(build, options.shouldStop);
  const recorder = new TraceRecorder(wanted);
  recordTraces(world, recorder);
  const shouldStop = () => recorder.isFull || options.shouldStop?.() === true;
  await advance(world, { ...options, shouldStop }).catch(inWords);
  recorder.closeAll();
  const hasDataInSets = partsInUse(scenario).worksInSets || hasCells(scenario);
  const stories = recorder.stories.map((story) => (hasDataInSets ? story : { ...story, order: null }));
  return { stories, ended: recorder.ended, untilMs: world.nowMs };
}
