import { optionalCalls } from "../../answer/first/gone-without.ts";
import { MapFigures } from "../../report/map/figures.ts";
import type { SystemParts } from "../../report/map/parts.ts";
import { withPlaces } from "../../report/map/system.ts";
import { roundedUp } from "../../result/parts/needs.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import type { AnswerPart, GivenFiles, TextProblem, TimelineBar } from "../messages.ts";
import { type Answer, AnswerView } from "./answer-view.ts";
import { addCache, addPart, freeName, homeOf } from "./changes/add-part.ts";
import { NEW_NAMES, type NewPart, SECTION_OF } from "./changes/blueprints.ts";
import type { Break } from "./changes/breaks.ts";
import { cachedFor, connect, disconnect, needsOf, partPath } from "./changes/calls.ts";
import { applySets, collectLater, goWithout } from "./changes/fixes.ts";
import { inheritedValue } from "./changes/inherited.ts";
import { removePart } from "./changes/remove-part.ts";
import { renamePart } from "./changes/rename-part.ts";
import { byId, isPhone } from "./dom.ts";
import { FileEditor } from "./editor.ts";
import type { Engine } from "./engine.ts";
import { milliseconds, typedValue } from "./fields/typed-values.ts";
import { MapView } from "./map-view.ts";
import type { Need, OwnFault, PanelState } from "./panel/panel.ts";
import { PanelView } from "./panel/panel-view.ts";
import { RunClock } from "./run-clock.ts";
import { RunView } from "./run-view.ts";
import { shownSystem } from "./shown-system.ts";

const TYPING_MS = 250;
const NOTE_MS = 8000;
const MINUTE_MS = 60_000;

/** The newest run, and what is known about it. */
interface Run extends Answer {
  readonly figures: MapFigures;
}

/** The system that people draw, simulate and break. Its file is the only truth: each click edits the text, and all else follows from it. */
export class SystemPage {
  readonly editor: FileEditor;
  readonly map: MapView;
  private readonly engine: Engine;
  private readonly panel: PanelView;
  private readonly timeline: RunView;
  private readonly answer: AnswerView;
  private readonly tellEdit: () => void;
  files: GivenFiles = {};
  private file = new EditedText("");
  private system: SystemParts = { parts: new Map(), links: new Map() };
  private problems: readonly TextProblem[] = [];
  private clock: RunClock | undefined;
  private bars: readonly TimelineBar[] = [];
  private run: Run | undefined;
  private chosen: string | undefined;
  /** The window of the run that the map shows. */
  private window = 0;
  /** When the next fault begins, and how long it lasts. People set both; until then, it begins at the time on the map. */
  private next: { atMs?: number; length: string } = { length: "1min" };
  private timers: { typing?: number; note?: number } = {};

  /** @param tellEdit called after each change of the text */
  constructor(engine: Engine, tellEdit: () => void) {
    this.engine = engine;
    this.tellEdit = tellEdit;
    this.editor = new FileEditor(byId("editor"), (text) => this.textChanged(text));
    this.map = new MapView(byId<SVGSVGElement>("map"), {
      choose: (id, isByKey) => this.choose(id, isByKey),
      connect: (from, to) => this.connect(from, to),
      remove: (id) => this.remove(id),
    });
    this.timeline = new RunView({
      seek: (window) => this.seek(window),
      chooseBar: (place) => this.chooseBar(place),
      moveBar: (place, at, length, to) => this.moveBar(place, at, length, to),
      removeBar: (place) => this.removeBar(place),
    });
    this.panel = new PanelView({
      change: (act) => this.change(act),
      choose: (id) => this.choose(id, true),
      remove: (id) => this.remove(id),
      rename: (id, name) => this.rename(id, name),
      connect: (from, to) => this.connect(from, to),
      breakIt: (way) => this.breakIt(way),
      removeFault: (place) => this.removeBar(place),
      setNextFault: (name, text) => this.setNextFault(name, text),
    });
    this.answer = new AnswerView({
      tryFix: ({ set }) => this.change((file) => applySets(file, set)),
      doLater: (service, partner) => this.change((file) => collectLater(file, service, partner)),
      goWithout: (part) => this.goWithout(part),
      addGoal: () =>
        this.change((file) =>
          file.add(["budgets"], { id: "answered", figure: "availability", min: "99.9%" }),
        ),
      seek: (ms) => this.run !== undefined && this.seek(this.run.figures.windowAt(ms)),
    });
  }

  get text(): string {
    return this.editor.text;
  }

  get name(): string {
    return String(this.file.value(["name"]) ?? "My system");
  }

  /** Forgets the run of the system before. The editor shows the new text afterwards. */
  begin(files: GivenFiles = {}): void {
    this.engine.forget();
    this.files = files;
    this.run = undefined;
    this.clock = undefined;
    this.bars = [];
    this.chosen = undefined;
    this.next = { length: "1min" };
    this.timeline.clear();
    this.answer.clear();
  }

  /** Uses the newest content of the files that the system extends or measures. */
  useFiles(files: GivenFiles): void {
    this.files = files;
    this.textChanged(this.editor.text);
  }

  /** A click changes the text, and says why if it cannot. */
  change(act: (file: EditedText) => void): void {
    const { brokenLine } = this.file;
    if (this.editor.isReadOnly) {
      this.say("This file can only be read.");
      return;
    }
    if (brokenLine !== undefined) {
      this.say(`First mend line ${brokenLine} of the file.`);
      return;
    }
    const file = this.edited(this.editor.text);
    act(file);
    this.editor.change(file.text);
  }

  /** Shows a note on the map, where people look when a click does nothing. */
  say(text: string): void {
    byId("note").textContent = text;
    clearTimeout(this.timers.note);
    this.timers.note = setTimeout(() => this.say(""), NOTE_MS);
  }

  addPart(kind: NewPart): void {
    const home = homeOf(this.shownSystem, this.chosen);
    let id = "";
    this.change((file) => {
      // A queue that nobody fills, or a database that nobody asks, is no part of a system.
      const isAlone = home === undefined && kind !== "users" && kind !== "service";
      const service = isAlone ? freeName(file, NEW_NAMES.service) : home;
      if (isAlone && service !== undefined) addPart(file, "service", service, undefined);
      const name = freeName(file, NEW_NAMES[kind]);
      addPart(file, kind, name, service);
      id = `${SECTION_OF[kind]}/${name}`;
    });
    if (id === "") return;
    this.choose(id, false);
    this.panel.nameIt();
  }

  addCache(): void {
    let id: string | undefined;
    this.change((file) => {
      id = addCache(file, this.shownSystem, this.chosen);
    });
    if (id !== undefined) this.choose(id, false);
  }

  play(): void {
    this.timeline.play();
  }

  /** Shows a part of the engine's answer. */
  show(part: AnswerPart): void {
    switch (part.kind) {
      case "problems":
        this.showProblems(part.problems);
        break;
      case "read":
        this.showProblems([]);
        this.clock = new RunClock(part.clock);
        this.bars = part.bars;
        this.drawTimeline();
        this.drawPanel();
        break;
      case "result":
        this.showResult(part.result, part.findings);
        break;
      case "causes":
      case "fixes":
        if (this.run !== undefined)
          this.run = { ...this.run, findings: part.findings, isExplained: part.kind === "fixes" };
        if (this.run !== undefined) this.answer.draw(this.run);
        break;
      default:
        this.answer.tell(part);
    }
  }

  private showResult(result: Result, findings: Answer["findings"]): void {
    const figures = new MapFigures(result);
    const skipped = optionalCalls(result).filter(({ to }) => this.file.value(["partners", to]) !== undefined);
    const before = this.run?.findings.unanswered;
    this.run = { result, findings, before, skipped, figures };
    this.answer.draw(this.run);
    this.drawTimeline();
    // The picture agrees with the headline: it shows the moment at which most requests go unanswered.
    this.showWindow(figures.worstWindow() ?? figures.busiestWindow());
    this.map.showTrouble();
  }

  private showProblems(problems: readonly TextProblem[]): void {
    this.problems = problems;
    this.editor.showProblems(problems);
    this.panel.showProblems(problems);
    if (problems.length > 0) this.answer.showProblems(problems);
  }

  private edited(text: string): EditedText {
    return new EditedText(text, inheritedValue(text, this.files));
  }

  private textChanged(text: string): void {
    this.file = this.edited(text);
    if (this.file.brokenLine === undefined) this.system = shownSystem(this.file.value());
    const { parts, links } = this.shownSystem;
    if (this.chosen !== undefined && !parts.has(this.chosen) && !links.has(this.chosen))
      this.chosen = undefined;
    this.answer.showSystem(this.name, String(this.file.value(["description"]) ?? ""));
    this.drawMap();
    this.drawPanel();
    clearTimeout(this.timers.typing);
    this.timers.typing = setTimeout(() => {
      this.answer.wait();
      this.engine.simulate(text, this.files);
    }, TYPING_MS);
    this.tellEdit();
  }

  /** The parts that the file describes, and the places that the engine has built for them. */
  private get shownSystem(): SystemParts {
    return this.run === undefined ? this.system : withPlaces(this.system, this.run.result);
  }

  private drawMap(): void {
    const isLarge = this.system.parts.size === 0 && this.shownSystem.regions !== undefined;
    byId("add").hidden = isLarge || this.file.value(["kind"]) === "lab";
    this.map.draw(this.shownSystem, {
      ...(this.run === undefined ? {} : { figures: this.run.figures }),
      ...(this.chosen === undefined ? {} : { chosen: this.chosen }),
      window: this.window,
    });
  }

  private drawTimeline(): void {
    if (this.run === undefined || this.clock === undefined) return;
    const { figures } = this.run;
    this.timeline.draw({ figures, clock: this.clock, bars: this.bars });
    this.timeline.show(this.window);
  }

  private drawPanel(): void {
    this.panel.draw(this.chosen === undefined ? undefined : this.panelState(this.chosen), this.problems);
  }

  private panelState(chosen: string): PanelState {
    const { file } = this;
    const [, name] = partPath(chosen);
    const faults = this.faultsOf(chosen);
    const otherFaults = this.bars
      .map((bar, place) => ({ bar, place }))
      .filter(({ place }) => !faults.some((fault) => fault.place === place));
    return {
      ...{ system: this.shownSystem, chosen, length: this.next.length },
      at: this.clock?.text(this.nextAtMs(this.clock)) ?? "",
      ...{ faults, otherFaults },
      needs: this.needsOf(chosen),
      cached: this.cachedFor(chosen),
      rate: file.value(["traffic", name, "background", 0, "rate"]),
      uses: new Map(this.run?.result.needs?.map(({ key, most }) => [key, roundedUp(most)])),
    };
  }

  /** The faults that name a part, and the bursts of users' requests. */
  private faultsOf(id: string): OwnFault[] {
    const names = id.split(" > ").map((end) => partPath(end)[1] || end);
    return this.bars.flatMap((bar, place): OwnFault[] => {
      const values = this.file.value(bar.path);
      if (!isJsonRecord(values)) return [];
      const { from, to, service, partner, queue, line, idc, set } = values;
      const about =
        bar.path[0] === "traffic"
          ? [bar.path[1]]
          : from === undefined
            ? [service, partner, queue, line, idc, set]
            : [from, to];
      const isOwn =
        names.length === 1
          ? about.includes(names[0]) && from === undefined
          : names.every((name) => about.includes(name));
      return isOwn || (bar.path[0] === "traffic" && about.includes(names[0])) ? [{ place, bar, values }] : [];
    });
  }

  /** Which requests need the calls next to the chosen part. */
  private needsOf(chosen: string): Need[] {
    const { file } = this;
    const links = [...this.system.links.values()].filter(({ from }) => from.startsWith("services/"));
    const isUsers = chosen.startsWith("requests/");
    const near = isUsers
      ? links.filter(({ from }) => this.system.links.has(`${chosen} > ${from}`))
      : links.filter(({ id, to }) => id === chosen || to === chosen);
    const callers = new Set(near.map(({ from }) => from));
    return near.flatMap(({ id, from, to }) => {
      const [service, target] = [partPath(from)[1], partPath(to)[1]];
      const needs = needsOf(file, service, target).filter(
        ({ request }) => !isUsers || request === partPath(chosen)[1],
      );
      return needs.map(({ request, isNeeded }) => {
        const rate = String(file.value(["traffic", request, "background", 0, "rate"]) ?? "");
        const label = isUsers
          ? target
          : `${request}${rate === "" ? "" : `, ${rate}`}${callers.size > 1 ? ` (${service})` : ""}`;
        return { link: id, request, label, isNeeded };
      });
    });
  }

  /** Which requests the cache of the chosen call answers. */
  private cachedFor(chosen: string): Need[] {
    const link = this.system.links.get(chosen);
    if (link?.settings?.cache === undefined) return [];
    const [service, target] = [partPath(link.from)[1], partPath(link.to)[1]];
    return cachedFor(this.file, service, target).map(({ request, isCached }) => ({
      ...{ link: chosen, request, label: request, isNeeded: isCached },
    }));
  }

  /** People move the slider to where the next fault should begin. */
  private seek(window: number): void {
    if (this.run === undefined) return;
    this.next = { ...this.next, atMs: this.run.figures.startMs(window) };
    this.showWindow(window);
  }

  private showWindow(window: number): void {
    this.window = window;
    this.timeline.show(window);
    this.drawMap();
    if (this.chosen !== undefined) this.drawPanel();
  }

  private nextAtMs(clock: RunClock): number {
    // Before the first result, a fault leaves some time without it, for comparison.
    const early = clock.fromMs + Math.round(clock.lengthMs / 5000) * 1000;
    const shown = this.run?.figures.startMs(this.window) ?? early;
    const lengthMs = milliseconds(this.next.length) ?? MINUTE_MS;
    return clock.within(this.next.atMs ?? shown, Math.min(lengthMs, clock.lengthMs));
  }

  private setNextFault(name: "at" | "length", text: string): string | undefined {
    const { clock } = this;
    const typed = typedValue(name === "at" ? "clock" : "length", text);
    if ("problem" in typed) return typed.problem;
    if (typed.value === undefined || clock === undefined) return undefined;
    if (name === "length") this.next = { ...this.next, length: String(typed.value) };
    else {
      const atMs = clock.msOf(String(typed.value));
      if (atMs < clock.fromMs || atMs >= clock.toMs)
        return `The run goes from ${clock.text(clock.fromMs)} to ${clock.text(clock.toMs)}.`;
      this.next = { ...this.next, atMs };
    }
    return undefined;
  }

  private goWithout(part: string): void {
    const callers = [...this.system.links.values()].flatMap(({ from, to }) =>
      from.startsWith("services/") && partPath(to)[1] === part ? [partPath(from)[1]] : [],
    );
    if (callers.length === 0) this.say(`No service calls ${part}.`);
    else this.change((file) => goWithout(file, callers, part));
  }

  private breakIt(way: Break): void {
    const { clock } = this;
    if (clock === undefined) {
      this.say("One moment: the first simulation is not ready.");
      return;
    }
    const atMs = this.nextAtMs(clock);
    const lengthMs = milliseconds(this.next.length) ?? MINUTE_MS;
    this.next = { ...this.next, atMs };
    const to = clock.text(clock.within(atMs + lengthMs));
    this.change((file) => way.apply(file, { at: clock.text(atMs), length: this.next.length, to }));
  }

  private choose(id: string | undefined, isByKey: boolean): void {
    const before = this.chosen;
    this.chosen = id === before ? undefined : id;
    this.drawMap();
    this.drawPanel();
    if (isByKey && this.chosen !== undefined) this.panel.focus();
    else if (isByKey && before !== undefined) this.map.focus(before);
    const position = this.chosen === undefined ? undefined : this.file.positionOf(partPath(this.chosen));
    if (position !== undefined) this.editor.reveal(position);
    if (this.chosen !== undefined && isPhone()) byId("panel").scrollIntoView({ block: "start" });
  }

  private connect(from: string, to: string): void {
    const section = partPath(from)[0];
    const target = this.system.parts.get(to);
    if (
      (section !== "requests" && section !== "services") ||
      target?.settings === undefined ||
      target.kind === "users"
    ) {
      this.say("Only users and services call other parts.");
      return;
    }
    if (this.system.links.has(`${from} > ${to}`)) {
      this.say("They are connected already.");
      return;
    }
    this.change((file) => connect(file, partPath(from), partPath(to)));
  }

  private remove(id: string): void {
    const link = this.system.links.get(id);
    const part = this.system.parts.get(id);
    if (link !== undefined) {
      this.change((file) => disconnect(file, partPath(link.from), partPath(link.to)));
      return;
    }
    if (part?.settings === undefined) {
      this.say("This part cannot be removed.");
      return;
    }
    this.change((file) => removePart(file, partPath(id)));
  }

  private rename(id: string, text: string): void {
    const [section, name] = partPath(id);
    const next = text.replaceAll(/[\s/:.#,[\]{}"']+/g, "-").replaceAll(/^-+|-+$/g, "");
    if (next === name || next === "") {
      this.drawPanel();
      return;
    }
    if (this.file.isInherited([section, name])) {
      this.say("This part comes from another file: rename it there.");
      return;
    }
    if (freeName(this.file, next) !== next) {
      this.say(`Another part is called ${next}.`);
      return;
    }
    // The choice stays with the part. The panel of its old name would be empty.
    this.chosen = `${section}/${next}`;
    this.change((file) => renamePart(file, [section, name], next));
  }

  private chooseBar(place: number): void {
    const part = [...this.shownSystem.parts.keys(), ...this.shownSystem.links.keys()].find((id) =>
      this.faultsOf(id).some((fault) => fault.place === place),
    );
    if (part === undefined) {
      this.say("Its settings are in the file.");
      return;
    }
    if (this.chosen !== part) this.choose(part, false);
    this.panel.showFault(place);
  }

  private moveBar(place: number, at: string, length: string, to: string): void {
    const path = this.bars[place]?.path ?? [];
    const isFault = path[0] === "faults";
    this.change((file) => {
      file.set([...path, isFault ? "at" : "from"], at);
      file.set([...path, isFault ? "for" : "to"], isFault ? length : to);
    });
  }

  private removeBar(place: number): void {
    const path = this.bars[place]?.path;
    if (path !== undefined) this.change((file) => file.remove(path));
  }
}
