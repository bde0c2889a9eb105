import { withPlaces } from "../../../report/map/system.ts";
import { callId, isMemberOf, splitCall } from "../../../result/component-id.ts";
import type { Path } from "../../../scenario/edit/edited-text.ts";
import type { Reading } from "../../../scenario/read/reading.ts";
import { onlyFiles } from "../given-files.ts";
import type { GivenFiles, TextProblem } from "../messages.ts";
import { timelineBars } from "../timeline.ts";
import { drawAddBar } from "./add-bar.ts";
import { moveBar, stretchBar } from "./changes/bars.ts";
import { partPath } from "./changes/calls.ts";
import { goWithout } from "./changes/fixes.ts";
import { byId, isPhone } from "./dom.ts";
import { Draft, type Edit, type ValidDraft } from "./draft.ts";
import { FileEditor } from "./editor.ts";
import type { Engine } from "./engine.ts";
import type { Action, ChosenTime } from "./fields/controls.ts";
import { isLarge } from "./kept-files.ts";
import { MapView } from "./map-view.ts";
import { additionsTo } from "./panel/additions.ts";
import { connection } from "./panel/calls.ts";
import type { Panel } from "./panel/panel.ts";
import { PanelView } from "./panel/panel-view.ts";
import { panelOf } from "./panel/panels.ts";
import { type EditingPage, Simulation } from "./simulation.ts";
import { showTab, startTabs } from "./tabs.ts";

const NOTE_MS = 8000;
/** With a large file, the page follows the text only after this pause in typing, because a key may need a new reading of that file. */
const PAUSE_MS = 250;

/** The system that people draw, simulate and break. Its file is the only truth: each click edits the text, and all else follows from it. */
export class SystemPage implements EditingPage {
  readonly editor: FileEditor;
  readonly map: MapView;
  readonly simulation: Simulation;
  files: GivenFiles = {};
  draft = new Draft("");
  /** While the text has a problem, the map and the panel show the last draft without one. */
  private valid: ValidDraft | undefined;
  /** The last draft without a problem, also of a lab. */
  private lastRead: Draft | undefined;
  /** Set while the page has not followed the typed text. */
  private pause: ReturnType<typeof setTimeout> | undefined;
  private readonly panel: PanelView;
  private readonly tellEdit: () => void;
  /** The id of the open panel. */
  private chosen: string | undefined;
  /** The id of the open panel before the last edit. */
  private former: string | undefined;
  private nextFault: ChosenTime = {};
  private noteTimer: ReturnType<typeof setTimeout> | undefined;

  /** @param tellEdit called after each change of the text */
  constructor(engine: Engine, tellEdit: () => void) {
    this.tellEdit = tellEdit;
    this.simulation = new Simulation(engine, this);
    this.editor = new FileEditor(byId("editor"), (text, isTyped) =>
      isTyped ? this.textTyped(text) : this.textChanged(text),
    );
    this.map = new MapView(byId<SVGSVGElement>("map"), {
      choose: (id, isByKey) => this.choose(id && this.presentId(id), isByKey ? "button" : undefined),
      connect: (from, to) => this.valid && this.perform(connection(this.valid, this.presentId(from), to)),
      remove: (id) => this.remove(id),
    });
    this.panel = new PanelView({
      perform: (action) => this.perform(action),
      remove: () => this.remove(this.chosen),
      close: () => {
        this.map.focus(this.chosen);
        this.choose(undefined);
      },
      say: (text) => this.say(text),
    });
    byId("name").addEventListener("click", () => this.choose("system", "name"));
    addEventListener("resize", () => this.drawMap());
    startTabs();
  }

  get text(): string {
    return this.editor.text;
  }

  get name(): string {
    return String(this.draft.file.value(["name"]) ?? "My system");
  }

  /** What the measured files gave to the last text without a problem, unless they were replaced since. */
  get readings(): Reading[] {
    const { readings = [], files = {} } = this.lastRead ?? {};
    return readings.filter(({ file }) =>
      Object.entries(onlyFiles(files, [file])).every(([path, content]) => content === this.files[path]),
    );
  }

  /** Forgets the system before. The editor shows the new text afterwards. */
  begin(files: GivenFiles = {}): void {
    this.simulation.begin();
    this.files = files;
    this.valid = undefined;
    this.lastRead = undefined;
    this.chosen = undefined;
    this.nextFault = {};
    this.say("");
  }

  /** Uses the newest content of the files that the system extends or measures. */
  useFiles(files: GivenFiles): void {
    this.files = files;
    this.textChanged(this.editor.text);
  }

  change(edit: Edit): boolean {
    return this.perform({ edit }) === undefined;
  }

  /** Shows a note on the map, where people look when a click does nothing. */
  say(text: string): void {
    byId("note").textContent = text;
    clearTimeout(this.noteTimer);
    this.noteTimer = setTimeout(() => byId("note").replaceChildren(), NOTE_MS);
  }

  finishTyping(): void {
    this.panel.finishTyping();
  }

  play(): void {
    this.simulation.play();
  }

  showProblems(problems: readonly TextProblem[]): void {
    this.editor.showProblems(problems);
    if (problems.length > 0) showTab("editor");
  }

  /** People move the slider to where the next fault should begin. */
  showMoment(cause: "run" | "seek"): void {
    const { run, window } = this.simulation;
    this.drawMap();
    if (cause === "run") this.map.showProblem();
    else if (run !== undefined && this.valid !== undefined) {
      const atMs = run.figures.startMs(window);
      // "Play" leaves the slider at the end, where a fault would have no time to have an impact.
      const isAtEnd = atMs + run.figures.windowMs >= this.valid.scenario.run.to;
      this.perform({ nextFault: { atMs: isAtEnd ? undefined : atMs } });
    }
  }

  chooseGoal(id?: string): void {
    const isWritten = this.valid?.scenario.budgets.some((budget) => budget.id === id);
    this.choose(isWritten ? `budgets/${id}` : "budgets");
  }

  goWithout(part: string): void {
    const callers = [...this.draft.system.links.values()].flatMap(({ from, to }) =>
      isMemberOf(from, "services") && partPath(to)[1] === part ? [partPath(from)[1]] : [],
    );
    if (callers.length === 0) this.say(`No service calls ${part}.`);
    else this.change((file) => goWithout(file, callers, part));
  }

  chooseBar(place: number): void {
    this.choose(this.pathOfBar(place)?.join("/"));
  }

  shiftBar(place: number, byMs: number, isOnlyEnd: boolean): void {
    const scenario = this.valid?.scenario;
    const bar = scenario && timelineBars(scenario)[place];
    if (scenario && bar) this.change((isOnlyEnd ? stretchBar : moveBar)(scenario, bar, byMs));
  }

  removeBar(place: number): void {
    this.remove(this.pathOfBar(place)?.join("/"));
  }

  /** A press on the map enters a typed name, so the pressed part or arrow may have another id when it is released. */
  private presentId(id: string): string {
    if (this.panelOf(this.former) !== undefined) return id;
    return callId(...splitCall(id).map((end) => (end === this.former ? (this.chosen ?? end) : end)));
  }

  private pathOfBar(place: number): Path | undefined {
    return this.valid && timelineBars(this.valid.scenario)[place]?.path;
  }

  /** Does what a control stands for. Returns why it was refused, which is also said. */
  private perform(action: Action): string | undefined {
    this.followText();
    const { edit, opens, asksName, note, nextFault } = action;
    const isOther = opens !== undefined && opens !== this.chosen;
    if (edit !== undefined) {
      const outcome = this.editor.isReadOnly
        ? { refusal: "This file is read-only." }
        : this.draft.after(edit, action);
      if ("refusal" in outcome) {
        this.say(outcome.refusal);
        return outcome.refusal;
      }
      this.former = this.chosen;
      // A part with a new name keeps its panel open, and the focus in it.
      this.chosen = opens ?? this.chosen;
      this.draft = outcome.draft;
      this.editor.change(outcome.draft.text);
      this.say(outcome.alsoRemoved.length === 0 ? "" : `Also removed: ${outcome.alsoRemoved.join(", ")}.`);
    }
    if (note !== undefined) this.say(note);
    if (isOther) this.choose(opens, asksName ? "name" : undefined);
    if (nextFault !== undefined) {
      this.nextFault = { ...this.nextFault, ...nextFault };
      this.drawPanel();
    }
    return undefined;
  }

  private remove(id: string | undefined): void {
    const action = this.panelOf(id)?.remove;
    if (action === undefined) this.say("This component cannot be removed.");
    // The next fault or replica has the same id now.
    else if (this.perform(action) === undefined && id === this.chosen) this.choose(undefined);
  }

  private choose(id: string | undefined, focus?: "name" | "button"): void {
    const isSame = id === this.chosen;
    // The typed text may be a name, which changes the id.
    this.panel.finishTyping();
    if (!isSame) this.chosen = id;
    const panel = this.drawPanel();
    this.drawMap();
    // On a phone the keyboard would hide the new part.
    this.panel.start(isPhone() && focus === "name" ? undefined : focus);
    const position = panel && this.draft.file.positionOf(panel.path);
    if (position !== undefined) this.editor.reveal(position);
  }

  private textTyped(text: string): void {
    if (!Object.values(this.files).some(isLarge)) {
      this.textChanged(text);
      return;
    }
    this.tellEdit();
    clearTimeout(this.pause);
    this.pause = setTimeout(() => this.followText(), PAUSE_MS);
  }

  /** Follows the typed text without waiting for a pause. */
  followText(): void {
    if (this.pause !== undefined) this.textChanged(this.text);
  }

  private textChanged(text: string): void {
    clearTimeout(this.pause);
    this.pause = undefined;
    if (text !== this.draft.text || this.files !== this.draft.files) this.draft = new Draft(text, this.files);
    if (this.draft.problems.length === 0) {
      this.lastRead = this.draft;
      this.valid = this.draft.isValid() ? this.draft : undefined;
    }
    this.tellEdit();
    byId("name").textContent = this.name;
    document.title = `${this.name} · hongbao`;
    this.simulation.draftChanged();
    drawAddBar(
      this.valid === undefined ? [] : additionsTo(this.valid),
      ({ action }) => this.valid && this.perform(action(this.valid, this.chosen)),
      (id) => this.choose(id),
    );
    this.drawPanel();
    this.drawMap();
  }

  private panelOf(id: string | undefined): Panel | undefined {
    return id === undefined ? undefined : this.valid && panelOf(this.valid, id, this.nextFault);
  }

  private drawPanel(): Panel | undefined {
    const panel = this.panelOf(this.chosen);
    if (panel === undefined) this.chosen = undefined;
    this.panel.draw(panel);
    return panel;
  }

  /** The parts that the file describes, and the places that the engine has built for them. */
  private drawMap(): void {
    const { system } = this.valid ?? this.draft;
    const { run, window } = this.simulation;
    this.map.draw(run === undefined ? system : withPlaces(system, run.result), {
      ...(run === undefined ? {} : { figures: run.figures }),
      ...(this.chosen === undefined ? {} : { chosen: this.chosen }),
      window,
    });
  }
}
