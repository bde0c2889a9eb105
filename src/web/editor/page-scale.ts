import { mean, range, sum } from "d3-array";
import { peakLoadOf } from "../../scenario/checks/traffic.ts";
import { begunIn } from "../../scenario/flow/rates.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import { chooseScale, SCALED_REQUESTS } from "../../scenario/scale/chosen-scale.ts";
import { coarsestScale, finerScale } from "../../scenario/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import type { PageScale } from "./messages.ts";

/** What a request of the gala costs beside another request: most are shakes, and one event simulates many shakes. */
const GALA_WEIGHT = 0.1;
const SAMPLES = 300;

/** The file's scale, or a coarser one if people would wait too long after each click. */
export function pageScale(scenario: Scenario): PageScale {
  const ownK = finerScale(scenario) ?? scenario.run.scale;
  const requests = requestsOf(scenario) * (hasOnlyCustomRequests(scenario) ? 1 : GALA_WEIGHT);
  const isQuickAt = (k: number) => requests / k <= SCALED_REQUESTS.editor.unscaledMax;
  if (isQuickAt(ownK)) return { k: ownK, ownK };
  const quickK = roundedUp(chooseScale("editor", requests, Number.POSITIVE_INFINITY));
  // A verdict is worth a longer wait.
  const decidingK = coarsestScale(scenario);
  return { k: isQuickAt(decidingK) ? Math.min(quickK, decidingK) : quickK, ownK };
}

/** Estimated number of requests that users begin in the run. */
function requestsOf(scenario: Scenario): number {
  const { begin, to } = scenario.run;
  const moments = range(SAMPLES).map((i) => begin + ((i + 0.5) * (to - begin)) / SAMPLES);
  const peakIn = peakLoadOf(scenario);
  const openRps = mean(moments, (ms) => peakIn(ms, ms)) ?? 0;
  const { requests } = begunIn(scenario, undefined);
  const closedRps = sum(curvesOf(scenario.traffic), ([name, { closed }]) => closed && requests.get(name));
  return ((openRps + closedRps) * (to - begin)) / 1000;
}

/** 1,500 as 2,000. */
function roundedUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * Math.ceil(value / unit);
}
