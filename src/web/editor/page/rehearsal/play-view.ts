import { groups, max } from "d3-array";
import { guard } from "lit-html/directives/guard.js";
import type { FiringAlert } from "../../../../analysis/ask/alerts/firing.ts";
import type { PossibleAction } from "../../messages.ts";
import { fromReport, html, nothing, type TemplateResult } from "../dom.ts";
import type { RunClock } from "../run-clock.ts";
import { type Curve, dashboardsAt } from "./dashboards.ts";
import type { Evening, Taken } from "./evening.ts";
import { seenMap } from "./seen-map.ts";

const CURVE = { width: 110, height: 22 };
const SPEEDS = [1, 3, 10, 30];

export interface Play {
  readonly name: string;
  /** Undefined while it is prepared. */
  readonly evening: Evening | undefined;
  readonly alerts: readonly FiringAlert[];
  readonly nowMs: number;
  readonly speed: number;
  readonly isPaused: boolean;
  /** Whether the engine simulates an action. A clock that went on would show a future that the action changes. */
  readonly isBusy: boolean;
  readonly status: string;
}

interface PlayActs {
  readonly change: (values: Partial<Pick<Play, "speed" | "isPaused">>) => void;
  readonly take: (action: PossibleAction) => void;
  readonly end: () => void;
}

/** The screen while the clock runs: what a team sees, and what it can do. */
export function playScreen(play: Play, { change, take, end }: PlayActs): TemplateResult {
  const { name, evening, alerts, nowMs, speed, isPaused, isBusy, status } = play;
  const chooseSpeed = ({ target }: Event) => change({ speed: Number((target as HTMLSelectElement).value) });
  return html`<header>
      <b class="brand">Exercise</b> <span>${name}</span>
      <output class="clock" aria-label="Time in the exercise">${evening?.clock.text(1000 * Math.floor(nowMs / 1000))}</output>
      <button type="button" @click=${() => change({ isPaused: !isPaused })}>${isPaused ? "Continue" : "Pause"}</button>
      <label>Speed <select @change=${chooseSpeed}>${SPEEDS.map(
        (times) => html`<option value=${times} ?selected=${times === speed}>${times} ×</option>`,
      )}</select></label>
      <button type="button" ?disabled=${isBusy} @click=${end}>End</button>
    </header>
    <p class="say" role="status">${status}</p>
    <section class="seen" aria-label="What you see" tabindex="0">
      <ul class="alerts" aria-label="Alerts">${evening && firingAlerts(alerts, nowMs, evening.clock)}</ul>
      ${evening && measurements(evening, nowMs)}
    </section>
    <section class="actions" aria-label="What you can do">${evening && actions(evening, isBusy, take)}</section>`;
}

const firingAlerts = (alerts: readonly FiringAlert[], nowMs: number, clock: RunClock): TemplateResult[] =>
  alerts.flatMap(({ name, firing }) => {
    const now = firing.find(([fromMs, toMs]) => fromMs <= nowMs && nowMs <= toMs);
    return now === undefined ? [] : html`<li><b>${name}</b> has been firing since ${clock.text(now[0])}</li>`;
  });

/** The map and the dashboards. They change only at the end of a window. */
function measurements(evening: Evening, nowMs: number): unknown {
  const { result, system } = evening;
  const window = Math.floor((nowMs - result.series.fromMs) / result.series.partWindowMs);
  return guard(
    [result, window],
    () => html`<div class="seen-map ${system.regions === undefined ? "" : "large"}">${fromReport(seenMap(evening, nowMs))}</div>
      <div class="dashboards">${dashboardsAt(result, nowMs).map(
        ({ name, curves }) =>
          html`<div class="dashboard"><b class="dashboard-name">${name}</b>${curves.map(curve)}</div>`,
      )}</div>`,
  );
}

function curve({ label, values, text, isBad }: Curve): TemplateResult {
  const most = max(values) || 1;
  const step = CURVE.width / Math.max(1, values.length - 1);
  const points = values.map((value, i) => [i * step, CURVE.height - 1 - (value / most) * (CURVE.height - 2)]);
  const tone = isBad ? "bad" : "";
  return html`<div class="curve">
    <span>${label}</span> <b class="value ${tone}">${text}</b>
    <svg viewBox="0 0 ${CURVE.width} ${CURVE.height}" preserveAspectRatio="none" aria-hidden="true"><polyline class="plot ${tone}" points=${points.join(" ")}></polyline></svg>
  </div>`;
}

/** What the players can do, by part, and what they did. */
function actions(
  { choices, taken, clock }: Evening,
  isBusy: boolean,
  take: PlayActs["take"],
): TemplateResult {
  const settingOf = ({ adds }: PossibleAction) => (adds.list === "actions" ? adds.set : undefined);
  const lastOf = (setting: string) => taken.findLast(({ action }) => settingOf(action) === setting)?.action;
  const button = (action: PossibleAction) => {
    const setting = settingOf(action);
    const last = setting === undefined ? undefined : lastOf(setting);
    const isInForce = last === undefined ? action.isUsual : last === action;
    if (isInForce && action.isUsual) return nothing;
    return html`<button type="button" ?disabled=${isBusy || isInForce} @click=${() => take(action)}>${action.isUsual ? "Back to " : ""}${action.text}</button>`;
  };
  return html`<h2>What you can do</h2>
    ${groups(choices, ({ part }) => part).map(
      ([part, own]) => html`<div class="group"><b class="group-name">${part}</b>${own.map(button)}</div>`,
    )}
    ${taken.length === 0 ? nothing : html`<h2>What you did</h2><ol>${taken.map((one) => html`<li>${takenText(one, clock)}</li>`)}</ol>`}`;
}

/** "20:02:30 shop: 6 servers" */
export const takenText = ({ atMs, action: { part, text } }: Taken, clock: RunClock): string =>
  `${clock.text(atMs)} ${part}: ${text}`;
