import type { Window } from "../../../analysis/execute/task.ts";
import { optionalCalls } from "../../../findings/first-screen/gone-without.ts";
import { MapFigures } from "../../../report/map/figures.ts";
import type { FailureRow } from "../../../result/ask/failures.ts";
import { allDigitsText, durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { applyOverrides } from "../../../scenario/edit/apply-overrides.ts";
import type { EditedText } from "../../../scenario/edit/edited-text.ts";
import { allFailures, faultsAt } from "../../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { AnswerPart, PageScale, TextProblem, TimelineBar } from "../messages.ts";
import { timelineBars } from "../timeline.ts";
import { type Answer, drawAnswer } from "./answer-view.ts";
import { collectLater } from "./changes/fixes.ts";
import { byId } from "./dom.ts";
import type { Draft } from "./draft.ts";
import type { Engine } from "./engine.ts";
import type { BarActs, Timeline } from "./fault-bars.ts";
import type { Notice } from "./notices.ts";
import { lengthText, RunClock } from "./run-clock.ts";
import { RunView } from "./run-view.ts";
import { SurveyView } from "./survey-view.ts";
import { TimeLeft } from "./time-left.ts";
import { drawVerdict, type Headline } from "./verdict-view.ts";

const TYPING_MS = 250;
const SEARCHING = "Analysing the result …";

/** The newest run, and what is known about it. */
interface Run extends Answer {
  readonly figures: MapFigures;
  readonly bars: readonly TimelineBar[];
}

/** What the views of a run ask of the page that edits the system. */
export interface EditingPage extends BarActs {
  readonly draft: Draft;
  /** Edits the file if it stays valid, and else says why not. Returns whether the edit was accepted. */
  change(edit: (file: EditedText) => void): boolean;
  say(text: string): void;
  /** Opens the panel of goals, by default without a chosen goal. */
  chooseGoal(id?: string): void;
  goWithout(part: string): void;
  showProblems(problems: readonly TextProblem[]): void;
  /** Draws the map and the panel again, because there is a new run, or people have moved to another moment. */
  showMoment(cause: "run" | "seek"): void;
}

/** A failure that the page shows in the place of the file's faults. The file stays as it is. */
type Preview = FailureRow;

/** What the page shows beside the run. */
interface Shown {
  readonly timeline?: Timeline;
  readonly strips?: string;
  /** Strips arrive a moment after their run. */
  readonly areStripsOld?: boolean;
  readonly notes?: readonly string[];
  readonly scale?: PageScale;
  readonly scaleCause?: string | undefined;
  /** Takes the place of the verdict. */
  readonly message?: (Headline & { readonly details?: readonly string[] }) | undefined;
  /** What the engine is doing, or a hint. */
  readonly activity?: string;
  /** The button beside the activity. */
  readonly actions?: Notice["actions"];
}

/** Simulates each state of the file, and shows the answer and the timeline. */
export class Simulation {
  run: Run | undefined;
  /** The window of the run that the map shows. */
  window = 0;
  private readonly engine: Engine;
  private readonly page: EditingPage;
  private readonly runView: RunView;
  private readonly survey: SurveyView;
  private shown: Shown = {};
  private preview: Preview | undefined;
  /** The newest results of the file and of each preview, by the preview's id. The next result is compared with its own kind. */
  private readonly results = new Map<string | undefined, Result>();
  /** Whether the user has chosen the offered scale for this system. */
  private isFine = false;
  /** The period and scale of a report, and the file's `run` and timeline for which they hold. */
  private ofReport: { readonly window: Window; readonly times: string } | undefined;
  private timeLeft = new TimeLeft();
  private typing: ReturnType<typeof setTimeout> | undefined;

  constructor(engine: Engine, page: EditingPage) {
    this.engine = engine;
    this.page = page;
    this.runView = new RunView(page, (window) => this.seek(window));
    this.survey = new SurveyView((row) => {
      this.simulate(row);
      byId("verdict").scrollIntoView({ block: "nearest" });
    });
  }

  /** Forgets the run of the system before. */
  begin(): void {
    this.run = undefined;
    this.shown = {};
    this.isFine = false;
    this.ofReport = undefined;
    this.results.clear();
    this.survey.clear();
  }

  /** Simulates with the period and scale of a report, until the file changes its `run` or the start of a fault. */
  useWindow(window: Window): void {
    const { scenario } = this.page.draft;
    this.ofReport = scenario && { window, times: timesOf(scenario) };
    this.simulate(undefined);
  }

  /** Called after each change of the file. The bars follow at once, so that a click never meets a fault that is gone. */
  draftChanged(): void {
    const { scenario } = this.page.draft;
    if (scenario !== undefined) {
      const { from, begin, to } = scenario.run;
      const clock = new RunClock({ start: from, fromMs: begin, toMs: to });
      this.shown = { ...this.shown, timeline: { clock, bars: timelineBars(scenario) } };
      // The period would hide a new fault outside it.
      if (this.ofReport?.times !== timesOf(scenario)) this.ofReport = undefined;
    }
    // A preview would hide a fault that the change has added.
    this.simulate(undefined);
  }

  play(): void {
    this.runView.play();
  }

  /** The old picture stays, paler, until the new one comes. */
  private simulate(preview: Preview | undefined): void {
    const { engine } = this;
    const { text, files } = this.page.draft;
    const k = preview?.k;
    const window = {
      ...(preview ? { fromMs: preview.fromMs, toMs: preview.toMs } : this.ofReport?.window),
      ...(k !== undefined && { k }),
    };
    const task = {
      text,
      files,
      window,
      isFine: this.isFine,
      set: preview?.set ?? [],
      wanted: preview ? "run" : "fixes",
    } as const;
    this.preview = preview;
    this.survey.show(this.page.draft, preview?.id);
    this.runView.pause();
    if (!engine.isReserved) engine.forget();
    clearTimeout(this.typing);
    this.typing = setTimeout(
      () => engine.isReserved || engine.ask(task, (part) => this.show(part)),
      TYPING_MS,
    );
    document.body.classList.add("old");
    this.draw({ activity: "Simulating …", areStripsOld: true });
  }

  /** Shows a part of the engine's answer. */
  private show(part: AnswerPart): void {
    switch (part.kind) {
      case "problems":
        this.showProblems(part.problems);
        break;
      case "read": {
        const { clock, bars, notes, scale, scaleCause } = part;
        this.timeLeft = new TimeLeft();
        this.showProblems([]);
        this.draw({
          message: undefined,
          notes,
          scale,
          scaleCause,
          timeline: { clock: new RunClock(clock), bars, isFixed: this.preview !== undefined },
        });
        break;
      }
      case "progress": {
        const left = part.step === "run" ? this.timeLeft.text(part.share, performance.now()) : undefined;
        const activity = `${part.step === "run" ? "Simulating …" : SEARCHING} ${Math.round(100 * part.share)} %${left ? `, ${left}` : ""}`;
        const actions = left ? { Stop: () => this.stop() } : undefined;
        if (activity !== this.shown.activity) this.draw({ activity, actions });
        break;
      }
      case "result":
        this.showResult(part.result, part.findings);
        break;
      case "strips":
        this.draw({ strips: part.markup, areStripsOld: false });
        break;
      case "causes":
      case "fixes":
        this.run &&= { ...this.run, findings: part.findings, isExplained: part.kind === "fixes" };
        this.draw(
          part.kind === "fixes" ? { activity: hintOf(part.findings, this.scaleNotice() !== undefined) } : {},
        );
        break;
      case "lab":
        this.showProblems([]);
        document.body.classList.remove("old");
        this.run = undefined;
        this.shown = {};
        this.draw({ message: part.answer });
        break;
      case "failed":
        this.draw({
          message: { headline: "The simulation failed.", tone: "bad", details: [part.message] },
          activity: part.message,
        });
    }
  }

  /** Ends a long run. At the offered scale, the page returns to the quick one. */
  private stop(): void {
    if (this.isFine) {
      this.useFineScale(false);
      return;
    }
    this.engine.forget();
    this.draw({
      message: { headline: "The simulation was stopped.", tone: "warn" },
      activity: "",
      actions: { Simulate: () => this.simulate(this.preview) },
    });
  }

  private useFineScale(isFine: boolean): void {
    // Runs at different scales are not compared.
    this.results.clear();
    this.isFine = isFine;
    this.simulate(this.preview);
  }

  private showProblems(problems: readonly TextProblem[]): void {
    const [first, ...others] = problems;
    this.page.showProblems(problems);
    const where = first?.line === undefined ? "" : `Line ${first.line}: `;
    byId("status").textContent =
      `${where}${first?.message ?? ""}${others.length === 0 ? "" : ` (and ${others.length} more)`}`;
    if (first === undefined) return;
    const activity = this.run === undefined ? "" : "The map shows the last valid version.";
    this.draw({ message: { headline: "The file has a problem.", tone: "bad" }, activity });
  }

  private showResult(result: Result, findings: Answer["findings"]): void {
    const { preview } = this;
    const figures = new MapFigures(result);
    const { file } = this.page.draft;
    const skipped = optionalCalls(result).filter(({ to }) => file.value(["partners", to]) !== undefined);
    const { bars = [] } = this.shown.timeline ?? {};
    const known = this.run?.bars ?? bars;
    const added = bars.find(
      (bar) => !known.some(({ text, fromMs }) => text === bar.text && fromMs === bar.fromMs),
    );
    const earlier = this.results.get(preview?.id);
    const headline = preview ? `${judgedPeriodText(preview)}${findings.headline}` : findings.headline;
    this.run = { result, findings: { ...findings, headline }, earlier, skipped, figures, bars };
    this.results.set(preview?.id, result);
    this.window = firstWindow(figures, added);
    document.body.classList.remove("old");
    this.draw({ message: undefined, activity: preview === undefined ? SEARCHING : "" });
    this.page.showMoment("run");
    if (preview !== undefined) this.runView.play(this.window);
  }

  private draw(changes: Shown): void {
    this.shown = { ...this.shown, ...("activity" in changes && { actions: undefined }), ...changes };
    const { page, run } = this;
    const { message, notes = [], activity = "", actions = {} } = this.shown;
    const paragraphs = [String(page.draft.file.value(["description"]) ?? ""), ...(message?.details ?? [])];
    drawVerdict(run, message, { text: activity, actions });
    drawAnswer(
      { answer: run, paragraphs, notes },
      {
        tryFix: (set) => page.change((file) => applyOverrides(file, set)),
        doLater: (service, partner) => page.change((file) => collectLater(file, service, partner)),
        goWithout: (part) => page.goWithout(part),
        chooseGoal: (id) => page.chooseGoal(id),
        seek: (ms) => run && this.seek(run.figures.windowAt(ms)),
      },
    );
    this.drawRun();
  }

  private drawRun(): void {
    const notices = { preview: this.previewNotice(), report: this.reportNotice(), scale: this.scaleNotice() };
    this.runView.draw({ ...this.shown, figures: this.run?.figures, window: this.window, notices });
  }

  private previewNotice(): Notice | undefined {
    const { preview } = this;
    return (
      preview && {
        text: `${preview.label}. This failure is simulated alone, and your file is unchanged.${judgedPeriodText(preview) && " In the file, budgets also count its first seconds."}`,
        actions: {
          "Add it to the file": () => this.addToFile(preview),
          Back: () => this.simulate(undefined),
        },
      }
    );
  }

  private reportNotice(): Notice | undefined {
    if (this.ofReport === undefined || this.preview !== undefined) return undefined;
    const showFile = () => {
      this.ofReport = undefined;
      this.results.clear();
      this.simulate(undefined);
    };
    return {
      text: "This run has the period and scale of the report, which the file alone would not give.",
      actions: { "Simulate the file": showFile },
    };
  }

  private addToFile({ id, atMs, forMs }: Preview): void {
    const { scenario } = this.page.draft;
    const failure = scenario && allFailures(scenario).find((one) => one.id === id);
    const at = this.shown.timeline?.clock.text(atMs);
    if (failure === undefined || at === undefined) return;
    this.page.change((file) => {
      for (const fault of faultsAt(failure, at, lengthText(forMs))) file.add(["faults"], fault);
    });
  }

  private scaleNotice(): Notice | undefined {
    const { k = 1, offeredK = 1 } = this.shown.scale ?? {};
    if (k <= offeredK) return undefined;
    const { scaleCause } = this.shown;
    const why = scaleCause === undefined ? "" : ` The scale for a verdict is limited by ${scaleCause}.`;
    if (this.isFine)
      return {
        text: `Each change is simulated at scale 1/${offeredK}.${why}`,
        actions: { [`Back to scale 1/${k}`]: () => this.useFineScale(false) },
      };
    return {
      text: `This traffic is large, so it is scaled down: each simulated request represents ${allDigitsText(k)} real ones.${why}`,
      actions: {
        [`Use scale 1/${offeredK} (takes ${allDigitsText(Math.ceil(k / offeredK))} times as long)`]: () =>
          this.useFineScale(true),
      },
    };
  }

  private seek(window: number): void {
    this.window = window;
    this.drawRun();
    this.page.showMoment("seek");
  }
}

const timesOf = (scenario: Scenario): string =>
  JSON.stringify([scenario.run, timelineBars(scenario).map(({ fromMs }) => fromMs)]);

/** A survey judges budgets only from `within` on, so a replay may meet a budget that the same fault in the file misses. */
const judgedPeriodText = ({ set, withinMs }: Preview): string =>
  withinMs > 0 && set.some((override) => override.includes(".when="))
    ? `After the first ${durationText(withinMs)} of the failure: `
    : "";

/** The picture agrees with the headline: it shows the worst moment. But a fault that was just added is always in sight. */
function firstWindow(figures: MapFigures, added: TimelineBar | undefined): number {
  const worst = figures.worstWindow() ?? figures.busiestWindow();
  if (added === undefined) return worst;
  const { fromMs, toMs } = added;
  const isDuring = figures.windowAt(fromMs) <= worst && worst <= figures.windowAt(toMs - 1);
  return isDuring ? worst : figures.windowAt((fromMs + toMs) / 2);
}

function hintOf({ form: { tone, notes } }: Answer["findings"], hasScaleButton: boolean): string {
  // The page has no command line.
  if (!hasScaleButton && notes.some(({ code }) => code === "coarse"))
    return "To use another scale, set “scale” under “run” in the file.";
  if (notes.some(({ code }) => code === "chance"))
    return "To use another seed, set “seed” under “run” in the file.";
  return tone === "good" ? "Click a component or an arrow to break or change it." : "";
}
