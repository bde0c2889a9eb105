import type { RequestTrace, TraceFilter } from "../../model/trace/story.ts";
import { TraceRecorder } from "../../model/trace/story-book.ts";
import { recordTraces } from "../../model/trace/witness.ts";
import { World, type WorldOptions } from "../../model/world.ts";
import type { BusyComponents } from "../../result/figures/busy-components.ts";
import { coarsestScaleIfBusy, lightComponents } from "../../scenario/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasCells } from "../../scenario/services/shards.ts";
import { partsInUse } from "../../scenario/tested/parts-in-use.ts";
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
  /** The components that became busy in the whole run. */
  busy?: BusyComponents;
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
  const busy = await busyLightComponents(scenario, planned, options).catch(inWords);
  const worldOptions = await withRehearsedPromotions(scenario, { ...planned, busy }, options).catch(inWords);
  const build = () => new World(scenario, worldOptions);
  const world = await interruptible(build, options.shouldStop);
  const recorder = new TraceRecorder(wanted);
  recordTraces(world, recorder);
  const shouldStop = () => recorder.isFull || options.shouldStop?.() === true;
  await advance(world, { ...options, shouldStop }).catch(inWords);
  recorder.closeAll();
  const hasDataInSets = partsInUse(scenario).worksInSets || hasCells(scenario);
  const stories = recorder.stories.map((story) => (hasDataInSets ? story : { ...story, order: null }));
  const traced: TraceResult = { stories, ended: recorder.ended, untilMs: world.nowMs };
  if (busy.length > 0) traced.busy = { busy: [...busy], k: coarsestScaleIfBusy(scenario, busy) };
  return traced;
}

/** `run` discards a run in which a light component becomes busy, however late. Only a whole run tells whether a trace must do so, too. */
async function busyLightComponents(
  scenario: Scenario,
  planned: WorldOptions,
  { shouldStop = () => false }: RunOptions,
): Promise<readonly string[]> {
  if (lightComponents(scenario, planned.k).length === 0) return [];
  const world = new World(scenario, await withRehearsedPromotions(scenario, planned, { shouldStop }));
  await advance(world, { shouldStop });
  return world.snapshot.foundBusy;
}
