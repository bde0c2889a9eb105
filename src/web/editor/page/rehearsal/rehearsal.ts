import type { FiringAlert } from "../../../../analysis/ask/alerts/firing.ts";
import type { AnswerPart, PossibleAction } from "../../messages.ts";
import type { RehearsedRun } from "../../server/protocol.ts";
import { byId, render } from "../dom.ts";
import type { Engine } from "../engine.ts";
import { RunClock } from "../run-clock.ts";
import type { SharedSystem } from "../shared-system.ts";
import { bestPlan, effectsOf } from "./debrief.ts";
import { type Debrief, debriefScreen } from "./debrief-view.ts";
import { Evening, type Plan, type Played, PlayersLeft, unanswered } from "./evening.ts";
import { type Play, playScreen, takenText } from "./play-view.ts";

const TICK_MS = 200;

const START: Play = {
  name: "",
  evening: undefined,
  alerts: [],
  nowMs: 0,
  speed: 3,
  isPaused: false,
  isBusy: false,
  status: "Preparing the exercise: something will fail, and you will not be told what …",
};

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
  private play = START;
  private timer: number | undefined;
  private stop: (error: Error) => void = () => undefined;

  constructor(engine: Engine, acts: RehearsalActs) {
    this.engine = engine;
    this.acts = acts;
    // The event comes late: another rehearsal may have begun by then.
    this.dialog.addEventListener("close", () => !this.dialog.open && this.leave());
  }

  close(): void {
    this.dialog.close();
  }

  async begin(name: string, plan: Plan): Promise<void> {
    this.engine.isReserved = true;
    clearInterval(this.timer);
    this.show({ ...START, name, speed: this.play.speed });
    if (!this.dialog.open) this.dialog.showModal();
    try {
      const evening = await Evening.prepare(plan, (text, k) => this.simulate({ ...plan, text }, k), chance);
      this.show({
        evening,
        nowMs: evening.clock.fromMs,
        status: "Watch the dashboards, and act when you see a problem.",
      });
      void this.findAlerts(evening);
      this.startClock(evening);
    } catch (error) {
      unlessLeft(error, (status) => this.show({ status }));
    }
  }

  private show(changes: Partial<Play>): void {
    this.play = { ...this.play, ...changes };
    this.draw(this.play);
  }

  private draw(play: Play): void {
    const { evening } = play;
    const screen = playScreen(play, {
      change: (values) => this.show(values),
      take: (action) => evening && this.take(evening, action),
      end: () => (evening === undefined ? this.close() : this.end(evening)),
    });
    render(screen, this.dialog);
  }

  private simulate({ text, files }: Plan, k: number | undefined): Promise<Played> {
    // The engine works on one text at a time.
    this.stop(new PlayersLeft());
    return new Promise((resolve, reject) => {
      this.stop = reject;
      let read: Extract<AnswerPart, { kind: "read" }> | undefined;
      this.engine.ask({ text, files, wanted: "rehearsal", window: k === undefined ? {} : { k } }, (part) => {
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
            reject(new Error("A lab cannot be used for an exercise."));
            break;
          case "result": {
            const { clock, bars, actions = [] } = read as NonNullable<typeof read>;
            resolve({ clock: new RunClock(clock), bars, actions, result: part.result });
          }
        }
      });
    });
  }

  /** Large systems take some seconds. */
  private sayProgress(share: number): void {
    const { evening, isBusy, status } = this.play;
    if (evening === undefined || isBusy)
      this.draw({ ...this.play, status: `${status} ${Math.round(100 * share)} %` });
  }

  private startClock(evening: Evening): void {
    let lastMs = performance.now();
    this.timer = setInterval(() => {
      const { nowMs, speed, isPaused, isBusy } = this.play;
      const passedMs = performance.now() - lastMs;
      lastMs += passedMs;
      if (isPaused || isBusy) return;
      if (nowMs >= evening.clock.toMs) void this.end(evening);
      else this.show({ nowMs: evening.clock.within(nowMs + speed * passedMs) });
    }, TICK_MS);
  }

  /** The server simulates the evening, too, so alerts come some seconds later. */
  private async findAlerts(evening: Evening): Promise<void> {
    const { taken, healthy } = evening;
    const found = await this.acts.alerts({ text: evening.textWith(taken), healthy }).then(
      (alerts = []) => ({ alerts }),
      (error: Error) => ({ alerts: [], status: `Alerts cannot be shown: ${error.message}` }),
    );
    if (evening === this.play.evening && taken === evening.taken) this.play = { ...this.play, ...found };
  }

  /** The clock waits until the engine knows what the action does. */
  private async take(evening: Evening, action: PossibleAction): Promise<void> {
    const atMs = 1000 * Math.ceil(this.play.nowMs / 1000);
    if (atMs >= evening.clock.toMs) return;
    const text = takenText({ atMs, action }, evening.clock);
    this.show({ isBusy: true, status: `${text} …` });
    try {
      await evening.act(action, atMs);
      void this.findAlerts(evening);
      this.show({ isBusy: false, status: `${text}.` });
    } catch (error) {
      unlessLeft(error, (status) => this.show({ isBusy: false, status }));
    }
  }

  private async end(evening: Evening): Promise<void> {
    clearInterval(this.timer);
    this.showDebrief({ evening });
    try {
      const effects = await effectsOf(evening);
      const best = await bestPlan(evening, (tried) => this.showDebrief({ evening, effects, tried }));
      this.showDebrief({ evening, effects, best });
    } catch (error) {
      unlessLeft(error, (problem) => this.showDebrief({ evening, problem }));
    }
  }

  private showDebrief(debrief: Debrief): void {
    const { evening } = debrief;
    const { text, files } = evening.plan;
    const screen = debriefScreen(debrief, {
      close: () => this.close(),
      repeat: () => this.begin(this.play.name, evening.plan),
      playOther: () => this.begin(this.play.name, { text: evening.healthy, files, hasSecret: false }),
      save: () => this.acts.save({ text, files, othersLost: unanswered(evening.result) }),
      open: () => {
        this.close();
        this.acts.open(evening.textWith(evening.taken));
      },
    });
    render(screen, this.dialog);
  }

  /** The players closed the screen. */
  private leave(): void {
    clearInterval(this.timer);
    this.stop(new PlayersLeft());
    this.engine.forget();
    this.engine.isReserved = false;
    this.acts.closed();
  }
}

function unlessLeft(error: unknown, tell: (problem: string) => void): void {
  if (!(error instanceof PlayersLeft)) tell(error instanceof Error ? error.message : String(error));
}
