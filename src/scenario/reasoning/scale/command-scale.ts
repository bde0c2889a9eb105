/** The scale at which each command runs a scenario. */

import { least } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { scale } from "../../units/unit.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import {
  chooseScale,
  defaultScale,
  isLarge,
  type ScaleUse,
  scenarioWithoutFaults,
  surveyScale,
} from "./chosen-scale.ts";
import {
  affordsScale,
  coarsestScale,
  finerScale,
  type RunWindow,
  SLOWDOWN_MAX,
  tooCoarseText,
} from "./scale-notes.ts";

/** A scenario, and what the user has said about its runs. */
export interface ScaleRequest {
  readonly scenario: Scenario;
  /** The period and the scale, as far as options state them. */
  readonly window: RunWindow;
  readonly isStatedInFile: boolean;
  /** Scenarios that run at the same scale, because its error must not differ between runs that are compared. */
  readonly others?: readonly Scenario[];
  /** In a comparison: the scale of the other side, unless that is open. */
  readonly otherSideK?: number | undefined;
  /** In a sweep: whether it varies the scale. */
  readonly isVaried?: boolean;
}

/** The period and the scale of a command's runs. */
export interface Scale {
  /** It has a scale only if an option states one, or if that of the file is replaced. */
  readonly window: RunWindow;
  /** Whether hongbao chose the scale of a large file. Such a scale becomes finer if the runs need that. */
  readonly isScaleChosen?: boolean | undefined;
  /** Set if a stated scale is too coarse for a verdict. */
  readonly tooCoarse?: CoarseScale | undefined;
  /** Tells the user that the scale is not that of the file, or that it is too coarse. */
  readonly scaleNote?: string | undefined;
}

/** A scale that is too coarse for a verdict. */
export interface CoarseScale {
  /** The coarsest scale 1/k that allows a verdict. */
  decidingK: number;
  why: string;
}

interface ScaleRule {
  /** The thresholds by which a large file gets a scale, if neither it nor an option states one. */
  readonly ifLarge?: ScaleUse;
  readonly otherwise: (request: ScaleRequest) => Scale;
}

const RULES = {
  /** Also for `trace`, so that it shows requests of the reported run. */
  run: { ifLarge: "run", otherwise: finerIfQuick },
  measureScale: { ifLarge: "run", otherwise: asStated },
  check: { ifLarge: "run", otherwise: finerUnlessStated },
  compare: { ifLarge: "run", otherwise: ofComparison },
  baselineWrite: { ifLarge: "run", otherwise: fineEnough },
  baselineCheck: { otherwise: fineEnough },
  /** A stricter budget may need a finer scale, but a baseline keeps the scale that was chosen for it. */
  chosenBaselineCheck: { otherwise: asStated },
  ask: { ifLarge: "ask", otherwise: finerUnlessStated },
  survey: { ifLarge: "ask", otherwise: fineEnough },
  capacity: { otherwise: ofSearch },
  /** The check that an answer of `capacity` prints. */
  checkOfAnswer: { ifLarge: "run", otherwise: fineEnough },
  sweep: { otherwise: ofSweep },
} satisfies Record<string, ScaleRule>;

export type ScaledCommand = keyof typeof RULES;

export function scaleFor(command: ScaledCommand, request: ScaleRequest): Scale {
  const { ifLarge, otherwise }: ScaleRule = RULES[command];
  const { scenario, window, others = [], otherSideK } = request;
  if (ifLarge === undefined || !isLeftOpen(request) || otherSideK !== undefined) return otherwise(request);
  const isSurvey = command === "survey";
  const all = [isSurvey ? scenarioWithoutFaults(scenario) : scenario, ...others];
  if (!isLarge(ifLarge, all, window)) return otherwise(request);

  const k = isSurvey ? surveyScale(ifLarge, scenario, window) : defaultScale(ifLarge, all, window);
  const note = `it is large and states no scale, so it runs at ${scale.print(k)}; --scale 1/1 simulates every request`;
  return { window: { ...window, k }, isScaleChosen: true, scaleNote: k === 1 ? undefined : note };
}

const isLeftOpen = ({ scenario, window, isStatedInFile }: ScaleRequest): boolean =>
  window.k === undefined && !isStatedInFile && scenario.run.scale === 1;

/** A window at the scale 1/finerK instead of 1/k. */
const replaced = (window: RunWindow, k: number, finerK: number): Scale => ({
  window: { ...window, k: finerK },
  scaleNote: `${scale.print(k)} is too coarse for a verdict, so it runs at ${scale.print(finerK)}`,
});

function asStated({ window }: ScaleRequest): Scale {
  return { window };
}

/** Replaces a file's scale that is too coarse for a verdict, unless the run would take much longer. */
function finerIfQuick({ scenario, window }: ScaleRequest): Scale {
  const finerK = window.k === undefined ? finerScale(scenario, window) : undefined;
  return finerK === undefined ? { window } : replaced(window, scenario.run.scale, finerK);
}

/** Replaces any scale that is too coarse for a verdict. */
function fineEnough({ scenario, window, others = [] }: ScaleRequest): Scale {
  const { k = scenario.run.scale } = window;
  const decidingK = Math.min(...[scenario, ...others].map(coarsestScale));
  return k <= decidingK ? { window } : replaced(window, k, decidingK);
}

/** Replaces a file's scale that is too coarse for a verdict. Such a scale of an option is kept, but gives no verdict. */
function finerUnlessStated(request: ScaleRequest): Scale {
  const { window } = request;
  const fine = fineEnough(request);
  const { k: decidingK = 1 } = fine.window;
  if (window.k === undefined || window.k === decidingK) return fine;
  const why = `scale ${scale.print(window.k)} is too coarse; use --scale ${scale.print(decidingK)}`;
  return { window, tooCoarse: { decidingK, why }, scaleNote: tooCoarseText(window.k, decidingK) };
}

/** A large side that states no scale takes that of the other side. */
function ofComparison(request: ScaleRequest): Scale {
  const { scenario, window, otherSideK: k } = request;
  const takesOtherScale = k !== undefined && isLeftOpen(request) && isLarge("run", [scenario], window);
  return takesOtherScale ? fineEnough({ ...request, window: { ...window, k } }) : finerUnlessStated(request);
}

/** The points of a sweep are the `others`. The file's scale is replaced by one that suits all of them, if all can afford it. */
function ofSweep({ window, others: points = [], isVaried }: ScaleRequest): Scale {
  const tooCoarse = points
    .map((point) => ({ k: window.k ?? point.run.scale, neededK: coarsestScale(point) }))
    .filter(({ k, neededK }) => k > neededK);
  const finest = least(tooCoarse, ({ neededK }) => neededK);
  if (finest === undefined) return { window };
  const { k, neededK } = finest;
  const isKept =
    window.k !== undefined || isVaried || !points.every((point) => affordsScale(point, neededK, window));
  return isKept ? { window, scaleNote: tooCoarseText(k, neededK) } : replaced(window, k, neededK);
}

/** A search uses a coarser scale than the file's only if it makes runs at least this many times as fast. */
const FASTER = 1.5;

/**
 * A search uses the coarsest scale at which verdicts on the scenario are reliable, but none coarser than a file states. The `others` are
 * the ends of its ranges. If these need a finer scale, that is used unless it takes many times as long. The scale of an option is replaced
 * only if it is too coarse for the scenario itself.
 */
function ofSearch({ scenario, window, isStatedInFile, others = [] }: ScaleRequest): Scale {
  const fileK = scenario.run.scale;
  const { fromMs = scenario.run.begin, toMs = scenario.run.to } = window;
  const requests = (requestsInBusiestSecond(scenario) * (toMs - fromMs)) / 1000;
  const acceptedK = coarsestScale(scenario);
  const quickK = isStatedInFile ? 1 : chooseScale("capacity", requests, acceptedK);
  const coarsest = Math.max(Math.min(fileK, acceptedK), quickK);
  const finest = Math.min(coarsest, ...others.map(coarsestScale));
  const noteOnEnds = (k: number): string | undefined =>
    k <= finest
      ? undefined
      : `for some of the values, ${scale.print(k)} is too coarse for a verdict. --scale ${scale.print(finest)} is fine enough, but takes ${Math.round(k / finest)} times as long`;
  if (window.k !== undefined && window.k <= acceptedK) return { window, scaleNote: noteOnEnds(window.k) };

  const given = window.k ?? fileK;
  const isFree = window.k === undefined && (coarsest < fileK || coarsest >= FASTER * fileK);
  const wanted = isFree ? coarsest : given;
  const k =
    wanted <= SLOWDOWN_MAX * finest
      ? Math.min(wanted, finest)
      : (finerScale(scenario, { k: wanted }) ?? wanted);
  if (k < given && k <= finest) return replaced(window, given, k);
  return { window: k === given ? window : { ...window, k }, scaleNote: noteOnEnds(k) };
}
