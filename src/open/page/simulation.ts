import { optionalCalls } from "../../answer/first/gone-without.ts";
import { MapFigures } from "../../report/map/figures.ts";
import type { Result } from "../../result/result.ts";
import type { EditedText } from "../../scenario/edit/edited-text.ts";
import type { AnswerPart, TextProblem, TimelineBar } from "../messages.ts";
import { timelineBars } from "../timeline.ts";
import { type Answer, AnswerView } from "./answer-view.ts";
import { applySets, collectLater } from "./changes/fixes.ts";
import type { Draft } from "./draft.ts";
import type { Engine } from "./engine.ts";
import { RunClock } from "./run-clock.ts";
import { RunView } from "./run-view.ts";

const TYPING_MS = 250;

/** The newest run, and what is known about it. */
interface Run extends Answer {
  readonly figures: MapFigures;
}

/** What the views of a run ask of the page that edits the system. */
export interface EditingPage {
  readonly draft: Draft;
  /** Edits the file if it stays valid, and else says why not. Returns whether the edit was accepted. */
  change(edit: (file: EditedText) => void): boolean;
  say(text: string): void;
  /** Opens the panel of goals, by default without a chosen goal. */
  chooseGoal(id?: string): void;
  goWithout(part: string): void;
  /** `place` is an index of `timelineBars(draft.scenario)`. */
  chooseBar(place: number): void;
  moveBar(place: number, at: string, length: string, to: string): void;
  removeBar(place: number): void;
  showProblems(problems: readonly TextProblem[]): void;
  /** Draws the map and the panel again, because there is a new run, or people have moved to another moment. */
  showMoment(cause: "run" | "seek"): void;
}

/** Simulates each state of the file, and shows the answer and the timeline. */
export class Simulation {
  run: Run | undefined;
  /** The window of the run that the map shows. */
  window = 0;
  clock: RunClock | undefined;
  bars: readonly TimelineBar[] = [];
  private readonly engine: Engine;
  private readonly page: EditingPage;
  private readonly timeline: RunView;
  private readonly answer: AnswerView;
  private typing: ReturnType<typeof setTimeout> | undefined;

  constructor(engine: Engine, page: EditingPage) {
    this.engine = engine;
    this.page = page;
    this.timeline = new RunView({
      seek: (window) => this.seek(window),
      chooseBar: (place) => page.chooseBar(place),
      moveBar: (place, at, length, to) => page.moveBar(place, at, length, to),
      removeBar: (place) => page.removeBar(place),
    });
    this.answer = new AnswerView({
      tryFix: ({ set }) => page.change((file) => applySets(file, set)),
      doLater: (service, partner) => page.change((file) => collectLater(file, service, partner)),
      goWithout: (part) => page.goWithout(part),
      addGoal: () => page.chooseGoal(),
      seek: (ms) => this.run !== undefined && this.seek(this.run.figures.windowAt(ms)),
    });
  }

  /** Forgets the run of the system before. */
  begin(): void {
    this.engine.forget();
    this.run = undefined;
    this.clock = undefined;
    this.bars = [];
    this.timeline.clear();
    this.answer.clear();
  }

  /** Called after each change of the file. The bars follow at once, so that a click never meets a fault that is gone. */
  draftChanged(): void {
    const { text, files, file, scenario } = this.page.draft;
    this.answer.showAbout(String(file.value(["description"]) ?? ""));
    if (scenario !== undefined) {
      const { from, begin, to } = scenario.run;
      this.clock = new RunClock({ start: from, fromMs: begin, toMs: to });
      this.bars = timelineBars(scenario);
      this.drawTimeline();
    }
    if (!this.engine.isReserved) this.engine.forget();
    this.answer.wait();
    clearTimeout(this.typing);
    this.typing = setTimeout(() => this.engine.simulate(text, files), TYPING_MS);
  }

  play(): void {
    this.timeline.play();
  }

  /** Shows a part of the engine's answer. */
  show(part: AnswerPart): void {
    switch (part.kind) {
      case "problems":
        this.page.showProblems(part.problems);
        this.answer.showProblems(part.problems);
        break;
      case "read":
        this.page.showProblems([]);
        break;
      case "result":
        this.showResult(part.result, part.findings);
        break;
      case "causes":
      case "fixes":
        if (this.run === undefined) break;
        this.run = { ...this.run, findings: part.findings, isExplained: part.kind === "fixes" };
        this.answer.draw(this.run);
        break;
      default:
        this.answer.tell(part);
    }
  }

  private showResult(result: Result, findings: Answer["findings"]): void {
    const figures = new MapFigures(result);
    const { file } = this.page.draft;
    const skipped = optionalCalls(result).filter(({ to }) => file.value(["partners", to]) !== undefined);
    this.run = { result, findings, before: this.run?.findings.unanswered, skipped, figures };
    this.answer.draw(this.run);
    // The picture agrees with the headline: it shows the moment at which most requests go unanswered.
    this.window = figures.worstWindow() ?? figures.busiestWindow();
    this.drawTimeline();
    this.page.showMoment("run");
  }

  private drawTimeline(): void {
    if (this.run === undefined || this.clock === undefined) return;
    this.timeline.draw({ figures: this.run.figures, clock: this.clock, bars: this.bars });
    this.timeline.show(this.window);
  }

  private seek(window: number): void {
    this.window = window;
    this.timeline.show(window);
    this.page.showMoment("seek");
  }
}
