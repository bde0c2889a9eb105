import type { FiringAlert } from "../../../ask/alerts/firing.ts";
import type { AnswerPart } from "../../messages.ts";
import type { RehearsedRun } from "../../server/protocol.ts";
import { byId, fill } from "../dom.ts";
import type { Engine } from "../engine.ts";
import { RunClock } from "../run-clock.ts";
import type { SharedSystem } from "../shared-system.ts";
import { bestPlan, effectsOf } from "./debrief.ts";
import { type Debrief, debriefMarkup } from "./debrief-view.ts";
import { Evening, type Plan, type Played, PlayersLeft, unanswered } from "./evening.ts";
import { actionsMarkup, alertsMarkup, dashboardsMarkup, mapAt, playScreen } from "./play-view.ts";

const SPEEDS = [1, 3, 10, 30];
const TICK_MS = 200;
/** Pictures of the run that are drawn again after this simulated time [ms]. */
const DRAW_MS = 1000;

/** What the page does with an evening that is over. */
interface RehearsalActs {
  /** Shows the evening as a system: its file has what broke and what the players did. */
  readonly open: (text: string) => void;
  /** Saves an evening for others, who get the same fault. */
  readonly save: (evening: SharedSystem) => void;
  /** Finds the team's alerts that fire; undefined without rules. */
  readonly alerts: (run: RehearsedRun) => Promise<readonly FiringAlert[] | undefined>;
  /** Called when the screen closes: the engine is free again. */
  readonly closed: () => void;
}

/** A number from 0 to 1, another one for each evening. */
const chance = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) / 2 ** 32;

/** A rehearsal on a screen of its own: a clock that runs, a fault that nobody knows, and what a team can do against it. */
export class Rehearsal {
  private readonly dialog = byId<HTMLDialogElement>("rehearsal");
  private readonly engine: Engine;
  private readonly acts: RehearsalActs;
  private plan: Plan | undefined;
  private name = "";
  private said = "";
  private evening: Evening | undefined;
  private isOver = false;
  private alerts: readonly FiringAlert[] | undefined;
  private nowMs = 0;
  private drawnMs = Number.NEGATIVE_INFINITY;
  private speed = 3;
  private timer: number | undefined;
  private stop: (error: Error) => void = () => undefined;

  constructor(engine: Engine, acts: RehearsalActs) {
    this.engine = engine;
    this.acts = acts;
    this.dialog.addEventListener("click", ({ target }) => {
      const { act, place } = (target as Element).closest<HTMLElement>("[data-act]")?.dataset ?? {};
      if (act !== undefined) this.click(act, Number(place));
    });
    this.dialog.addEventListener("change", ({ target }) => {
      if (target instanceof HTMLSelectElement) this.speed = Number(target.value);
    });
    this.dialog.addEventListener("close", () => !this.dialog.open && this.leave());
  }

  close(): void {
    this.pause();
    this.dialog.close();
  }

  async begin(name: string, plan: Plan): Promise<void> {
    this.engine.isReserved = true;
    this.plan = plan;
    this.name = name;
    this.evening = undefined;
    this.alerts = undefined;
    this.isOver = false;
    fill(this.dialog, playScreen(name, SPEEDS, this.speed));
    this.say("Preparing the evening: something will break, and you will not be told what …");
    if (!this.dialog.open) this.dialog.showModal();
    try {
      const evening = await Evening.prepare(plan, (text) => this.simulate(text), chance);
      this.evening = evening;
      this.nowMs = evening.clock.fromMs;
      this.drawnMs = Number.NEGATIVE_INFINITY;
      this.say("Watch, and act when you see trouble.");
      this.drawActions();
      void this.findAlerts(evening);
      this.run();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Simulates a text, and resolves with its run. */
  private simulate(text: string): Promise<Played> {
    // The engine works on one text at a time.
    this.stop(new PlayersLeft());
    return new Promise((resolve, reject) => {
      this.stop = reject;
      let read: Extract<AnswerPart, { kind: "read" }> | undefined;
      this.engine.run(text, this.plan?.files ?? {}, (part) => {
        switch (part.kind) {
          case "read":
            read = part;
            break;
          case "progress":
            this.sayProgress(part.share);
            break;
          case "problems":
            reject(new Error(part.problems[0]?.message));
            break;
          case "failed":
            reject(new Error(part.message));
            break;
          case "lab":
            reject(new Error("A lab has nothing that people could rehearse."));
            break;
          case "result": {
            const { clock, bars, actions = [] } = read as NonNullable<typeof read>;
            resolve({ clock: new RunClock(clock), bars, actions, result: part.result });
          }
        }
      });
    });
  }

  private run(): void {
    clearInterval(this.timer);
    let lastMs = performance.now();
    this.timer = setInterval(() => {
      const realMs = performance.now();
      this.nowMs += this.speed * (realMs - lastMs);
      lastMs = realMs;
      this.tick();
    }, TICK_MS);
    this.tick();
  }

  private get isRunning(): boolean {
    return this.timer !== undefined;
  }

  private pause(): void {
    clearInterval(this.timer);
    this.timer = undefined;
  }

  private tick(): void {
    const { evening } = this;
    if (evening === undefined) return;
    this.nowMs = evening.clock.within(this.nowMs);
    this.find(".clock").textContent = evening.clock.text(1000 * Math.floor(this.nowMs / 1000));
    if (this.nowMs - this.drawnMs >= DRAW_MS) this.drawSeen(evening);
    if (this.nowMs >= evening.clock.toMs) void this.end();
  }

  /** The server simulates the evening, too, so alerts come some seconds later. */
  private async findAlerts(evening: Evening): Promise<void> {
    const { taken, healthy } = evening;
    const alerts = await this.acts.alerts({ text: evening.textWith(taken), healthy }).catch(() => undefined);
    if (evening === this.evening && taken === evening.taken) this.alerts = alerts;
  }

  private drawSeen(evening: Evening): void {
    this.drawnMs = this.nowMs;
    const { markup, width, height } = mapAt(evening, this.nowMs);
    const map = this.find<SVGSVGElement>(".system-map");
    map.setAttribute("viewBox", `-4 -4 ${width + 8} ${height + 8}`);
    map.classList.toggle("large", evening.system.regions !== undefined);
    fill(map, markup);
    fill(this.find(".alerts"), alertsMarkup(this.alerts, this.nowMs, evening.clock));
    fill(this.find(".dashboards"), dashboardsMarkup(evening.result, this.nowMs));
  }

  private drawActions(): void {
    if (this.evening !== undefined) fill(this.find(".actions"), actionsMarkup(this.evening));
  }

  private click(act: string, place: number): void {
    const { evening, plan } = this;
    // Before the evening begins, there is nothing to end.
    if (act === "close" || (act === "end" && evening === undefined)) this.dialog.close();
    if (evening === undefined || plan === undefined) return;
    if (act === "do") void this.act(evening, place);
    if (act === "pause") {
      this.isRunning ? this.pause() : this.run();
      this.find("[data-act=pause]").textContent = this.isRunning ? "Pause" : "Go on";
    }
    if (act === "end") void this.end();
    if (act === "again") void this.begin(this.name, evening.plan);
    if (act === "other") void this.begin(this.name, { ...plan, hasSecret: false });
    if (act === "save") {
      const { text, files } = evening.plan;
      this.acts.save({ text, files, othersLost: unanswered(evening.result) });
    }
    if (act === "open") {
      this.dialog.close();
      this.acts.open(evening.textWith(evening.taken));
    }
  }

  /** The clock waits until the engine knows what the action does. */
  private async act(evening: Evening, place: number): Promise<void> {
    const action = evening.choices[place];
    if (action === undefined) return;
    const atMs = 1000 * Math.ceil(this.nowMs / 1000);
    if (atMs >= evening.clock.toMs) return;
    const wasRunning = this.isRunning;
    this.pause();
    this.setBusy(true);
    this.say(`${evening.clock.text(atMs)} ${action.part}: ${action.text} …`);
    try {
      await evening.act(action, atMs);
      void this.findAlerts(evening);
      this.say(`${evening.clock.text(atMs)} ${action.part}: ${action.text}.`);
      this.drawActions();
    } catch (error) {
      this.fail(error);
    }
    this.setBusy(false);
    if (wasRunning && this.dialog.open) this.run();
  }

  private async end(): Promise<void> {
    const { evening } = this;
    if (evening === undefined || this.isOver) return;
    this.isOver = true;
    this.pause();
    this.showDebrief({ evening });
    try {
      const effects = await effectsOf(evening);
      this.showDebrief({ evening, effects });
      const best = await bestPlan(evening, (tried) => this.showDebrief({ evening, effects, tried }));
      this.showDebrief({ evening, effects, best });
    } catch (error) {
      this.fail(error);
    }
  }

  private showDebrief(debrief: Debrief): void {
    fill(this.dialog, debriefMarkup(debrief));
  }

  /** The players closed the screen. */
  private leave(): void {
    this.pause();
    this.stop(new PlayersLeft());
    this.engine.forget();
    this.engine.isReserved = false;
    this.evening = undefined;
    this.acts.closed();
  }

  private fail(error: unknown): void {
    if (error instanceof PlayersLeft) return;
    this.say(error instanceof Error ? error.message : String(error));
  }

  /** A clock that went on would show a future that the action changes. */
  private setBusy(isBusy: boolean): void {
    for (const button of this.dialog.querySelectorAll("button")) button.disabled = isBusy;
  }

  private say(text: string): void {
    this.said = text;
    const place = this.dialog.querySelector(".say");
    if (place !== null) place.textContent = text;
  }

  /** Large systems take some seconds. */
  private sayProgress(share: number): void {
    const place = this.dialog.querySelector(".say");
    if (place !== null && this.said.endsWith("…"))
      place.textContent = `${this.said} ${Math.round(100 * share)} %`;
  }

  private find<Kind extends Element = HTMLElement>(selector: string): Kind {
    const element = this.dialog.querySelector<Kind>(selector);
    if (element === null) throw new Error(`The rehearsal lacks ${selector}.`);
    return element;
  }
}
