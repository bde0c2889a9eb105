/** How `run`, `ask` and `trace` find the scale that counts. They share it, so that they are about the same run. */
import { type BusyComponents, discardedText } from "../../result/figures/busy-components.ts";
import type { Result } from "../../result/result.ts";

interface Simulator<Options, Run> {
  simulate(options: Options): Promise<Run>;
  /** Prints why a run is discarded. */
  announce(text: string): Promise<void>;
}

/** A run at a chosen scale that finds a component busy is repeated at the scale that models it. Returns the run that counts, with its options. */
export async function simulateAtValidScale<
  Options extends { readonly k?: number | undefined },
  Run extends { readonly busy?: BusyComponents | undefined; readonly result?: Result },
>(
  options: Options,
  isChosen: boolean,
  simulator: Simulator<Options, Run>,
): Promise<Run & { options: Options }> {
  const run = await simulator.simulate(options);
  const { busy, result } = run;
  const { k = 1 } = options;
  if (!isChosen || result?.complete === false || busy === undefined || busy.k >= k)
    return { ...run, options };
  await simulator.announce(discardedText(busy, k));
  return simulateAtValidScale({ ...options, k: busy.k }, isChosen, simulator);
}
