import { dependsOnBacklog } from "../../result/figures/figure-groups.ts";
import { withStoredOrder } from "../../result/key-order.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { seedsOf } from "../../result/seeds.ts";
import { aboutFile, commandText } from "../../result/text/command-text.ts";
import type { WhatIfAssets } from "../assets.ts";
import type { Clock } from "../clock.ts";
import { hashSource, html, jsonForScript, type Markup, raw, SCRIPT_END } from "../markup.ts";
import type { View } from "../view.ts";
import { columnOf } from "./column.ts";
import { type Knob, knobsOf, switchKnobs } from "./knobs.ts";

/** Number of runs after a click on "More seeds". */
const SEEDS = 5;

/** The parts of the page for "What if": a section with the form, and at the end of the page data, simulator and script. */
interface WhatIf {
  readonly section: Markup;
  readonly end: Markup;
  /** Additions to the page's content security policy: scripts and styles, and what the page itself makes. */
  readonly policy: { readonly scripts: string; readonly styles: string; readonly made: string };
}

/** The section is hidden until its script starts, because it does not work without scripts. */
export function whatIf(view: View, { script, packed, version, hashes }: WhatIfAssets): WhatIf {
  const window = askedWindow(view.result, view.clock);
  const { result } = view;
  const data = {
    base: {
      resolved:
        result.engine.version === version ? result.scenario.resolved : withStoredOrder(result.scenario),
      version,
    },
    window,
    ownWindow: { k: result.scale.k, fromMs: result.clock.fromMs, toMs: result.clock.toMs },
    writtenBy: result.engine.version,
    seeds: seedsOf(result.seed, SEEDS),
    command: commandOf(view, window),
    events: result.events,
    column: columnOf(result),
    totals: result.totals,
  };
  return {
    section: section([...knobsOf(view), ...switchKnobs(view, window.fromMs, window.toMs)], window.why),
    end: html`<script type="application/json" id="what-if-data">${jsonForScript(data)}${SCRIPT_END}
<script type="text/plain" id="what-if-engine">${raw(packed)}${SCRIPT_END}
<script>${raw(script)}${SCRIPT_END}
`,
    policy: {
      scripts: ` ${hashSource(script)} ${hashes.script}`,
      styles: ` ${hashes.style}`,
      made: "; worker-src blob:; img-src blob: data:",
    },
  };
}

/** The command that simulates the same part of the run. The page adds overrides to it. */
function commandOf({ result, clock }: View, { k, fromMs, toMs, hasShortWarmUp, why }: AskedWindow): string {
  if (result.command !== "" && why === "") return result.command;
  const sets = result.command.match(/ --set (?:'(?:[^']|'\\'')*'|\S+)/g) ?? [];
  const begin = hasShortWarmUp ? ` --set run.begin=${fromMs / 1000}s` : "";
  const part = `--from ${clock.time(fromMs)} --to ${clock.time(toMs)}`;
  const how = `${commandText([`--seed=${result.seed}`])} --scale 1/${k}${sets.join("")}${begin} ${part}`;
  return aboutFile(result.command, "run", how);
}

function section(knobs: readonly Knob[], why: string): Markup {
  return html`<section id="what-if" aria-labelledby="what-if-title" hidden>
<h2 id="what-if-title">What if …</h2>
<p>Change a value, and simulate the run again. This page contains the simulator, and works offline. ${why}</p>
<form>
<div class="knobs">${knobs.map(knobMarkup)}</div>
<details><summary>Change any other parameter</summary>
<div class="by-name"><label>Parameter <input name="path" list="what-if-paths" autocomplete="off" spellcheck="false" placeholder="access.workers"></label>
<label>Value <input name="value" autocomplete="off" spellcheck="false"></label></div>
<datalist id="what-if-paths"></datalist></details>
<p><button type="submit">Simulate</button> <span class="note" id="what-if-time"></span></p>
<p id="what-if-said" role="status"></p>
<p class="note" id="what-if-meaning"></p>
<p class="tone bad" id="what-if-wrong" role="alert"></p>
</form>
<div class="scroll" id="what-if-answers" tabindex="-1"></div>
<p><button type="button" id="change-system">Open in the editor</button> <span class="note">Add, resize and break components of the shown run on a map.</span></p>
</section>
`;
}

function knobMarkup(
  { path, also = [], name, value, unit, min = 0, max, step, clock }: Knob,
  i: number,
): Markup {
  const moment = clock === undefined ? null : html` data-clock="${clock}"`;
  return html`<div class="knob"><label for="knob-${i}">${name}</label> <output for="knob-${i}">${value} ${unit}</output><input type="range" id="knob-${i}" data-paths="${[path, ...also].join(" ")}" data-unit="${unit}"${moment} min="${min}" max="${max}" step="${step}" value="${value}"></div>
`;
}

/** The part of a run that a question simulates. */
interface AskedWindow {
  readonly k: number;
  readonly fromMs: number;
  readonly toMs: number;
  readonly hasShortWarmUp?: boolean;
  /** Why the page does not simulate the whole run; "" if it does. */
  readonly why: string;
}

/** Number of events that a browser simulates in about a minute. */
const EVENTS_MAX = 30e6;
const MINUTE_MS = 60_000;
const MINUTES_MAX = 6;

/** The whole run. If that takes a browser too long, the minutes after the first fault or the peak, perhaps at a coarser scale. */
function askedWindow(
  { clock: { fromMs, toMs }, events, scale, ...result }: Result,
  clock: Clock,
): AskedWindow {
  if (events <= EVENTS_MAX) return { k: scale.k, fromMs, toMs, why: "" };
  const start = Math.max(fromMs, MINUTE_MS * Math.floor(beginningMs(result) / MINUTE_MS) - MINUTE_MS);
  const end = Math.min(toMs, start + MINUTES_MAX * MINUTE_MS);
  const left = (events * (end - start)) / (toMs - fromMs);
  // These minutes may have more events than others. The factor allows for that.
  const coarser = Math.max(1, Math.ceil((left * 3) / EVENTS_MAX));
  const scaleText = coarser === 1 ? "" : `, at the coarser scale of 1/${scale.k * coarser}`;
  const why = `The whole run would take too long in a browser, so the page simulates only ${clock.time(start)} to ${clock.time(end)}${scaleText}.`;
  const hasShortWarmUp = start > fromMs && canShortenWarmUp(result);
  return { k: scale.k * coarser, fromMs: start, toMs: end, hasShortWarmUp, why };
}

/** A budget on an age or a lag makes `--from` warm up from the start. `run.begin` avoids that, but must not follow the period of a budget. */
function canShortenWarmUp(result: Pick<Result, "scenario">): boolean {
  const budgets = scenarioList(result, "budgets");
  return budgets.some(dependsOnBacklog) && !budgets.some(({ when }) => when);
}

/** The start of the first fault; without faults, the second with the most shakes. */
function beginningMs({ incidents = [], headline }: Pick<Result, "incidents" | "headline">): number {
  return incidents[0]?.atMs ?? headline.peakSecondAtMs;
}
