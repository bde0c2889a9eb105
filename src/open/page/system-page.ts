import type { SystemParts } from "../../report/map/parts.ts";
import { withPlaces } from "../../report/map/system.ts";
import { roundedUp } from "../../result/parts/needs.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import type { AnswerPart, GivenFiles, TextProblem } from "../messages.ts";
import { drawAddBar } from "./add-bar.ts";
import { addCache, addPart, freeName, homeOf } from "./changes/add-part.ts";
import { NEW_NAMES, type NewPart, SECTION_OF } from "./changes/blueprints.ts";
import type { Break } from "./changes/breaks.ts";
import { cachedFor, connect, disconnect, needsOf, partPath } from "./changes/calls.ts";
import { goWithout } from "./changes/fixes.ts";
import { inheritedValue } from "./changes/inherited.ts";
import { removePart } from "./changes/remove-part.ts";
import { renamePart } from "./changes/rename-part.ts";
import { byId, isPhone } from "./dom.ts";
import { Draft } from "./draft.ts";
import { FileEditor } from "./editor.ts";
import type { Engine } from "./engine.ts";
import { milliseconds, typedValue } from "./fields/typed-values.ts";
import { MapView } from "./map-view.ts";
import type { Need, OwnFault, PanelState } from "./panel/panel.ts";
import { PanelView } from "./panel/panel-view.ts";
import type { RunClock } from "./run-clock.ts";
import { shownSystem } from "./shown-system.ts";
import { type EditingPage, Simulation } from "./simulation.ts";
import { startTabs } from "./tabs.ts";

const NOTE_MS = 8000;
const MINUTE_MS = 60_000;

/** The system that people draw, simulate and break. Its file is the only truth: each click edits the text, and all else follows from it. */
export class SystemPage implements EditingPage {
  readonly editor: FileEditor;
  readonly map: MapView;
  readonly simulation: Simulation;
  draft = new Draft("");
  private readonly panel: PanelView;
  private readonly tellEdit: () => void;
  files: GivenFiles = {};
  private file = new EditedText("");
  private system: SystemParts = { parts: new Map(), links: new Map() };
  private problems: readonly TextProblem[] = [];
  private chosen: string | undefined;
  /** When the next fault begins, and how long it lasts. People set both; until then, it begins at the time on the map. */
  private next: { atMs?: number; length: string } = { length: "1min" };
  private timers: { typing?: number; note?: number } = {};

  /** @param tellEdit called after each change of the text */
  constructor(engine: Engine, tellEdit: () => void) {
    this.simulation = new Simulation(engine, this);
    startTabs();
    drawAddBar((kind) => (kind === "cache" ? this.addCache() : this.addPart(kind)));
    this.tellEdit = tellEdit;
    this.editor = new FileEditor(byId("editor"), (text) => this.textChanged(text));
    this.map = new MapView(byId<SVGSVGElement>("map"), {
      choose: (id, isByKey) => this.choose(id, isByKey),
      connect: (from, to) => this.connect(from, to),
      remove: (id) => this.remove(id),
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
  }

  get text(): string {
    return this.editor.text;
  }

  get name(): string {
    return String(this.file.value(["name"]) ?? "My system");
  }

  /** Forgets the run of the system before. The editor shows the new text afterwards. */
  begin(files: GivenFiles = {}): void {
    this.simulation.begin();
    this.files = files;
    this.chosen = undefined;
    this.next = { length: "1min" };
  }

  /** Uses the newest content of the files that the system extends or measures. */
  useFiles(files: GivenFiles): void {
    this.files = files;
    this.textChanged(this.editor.text);
  }

  /** A click changes the text, and says why if it cannot. */
  change(act: (file: EditedText) => void): boolean {
    const { brokenLine } = this.file;
    if (this.editor.isReadOnly) {
      this.say("This file can only be read.");
      return false;
    }
    if (brokenLine !== undefined) {
      this.say(`First mend line ${brokenLine} of the file.`);
      return false;
    }
    const file = this.edited(this.editor.text);
    act(file);
    this.editor.change(file.text);
    return true;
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
    this.simulation.play();
  }

  /** Shows a part of the engine's answer. */
  show(part: AnswerPart): void {
    this.simulation.show(part);
  }

  chooseGoal(): void {
    this.change((file) => file.add(["budgets"], { id: "answered", figure: "availability", min: "99.9%" }));
  }

  showProblems(problems: readonly TextProblem[]): void {
    this.problems = problems;
    this.editor.showProblems(problems);
    this.panel.showProblems(problems);
  }

  private edited(text: string): EditedText {
    return new EditedText(text, inheritedValue(text, this.files));
  }

  private textChanged(text: string): void {
    this.draft = new Draft(text, this.files);
    this.file = this.draft.file;
    if (this.file.brokenLine === undefined) this.system = shownSystem(this.file.value());
    const { parts, links } = this.shownSystem;
    if (this.chosen !== undefined && !parts.has(this.chosen) && !links.has(this.chosen))
      this.chosen = undefined;
    byId("name").textContent = this.name;
    document.title = `${this.name} · hongbao`;
    this.simulation.draftChanged();
    this.drawMap();
    this.drawPanel();
    this.tellEdit();
  }

  /** The parts that the file describes, and the places that the engine has built for them. */
  private get shownSystem(): SystemParts {
    return this.simulation.run === undefined
      ? this.system
      : withPlaces(this.system, this.simulation.run.result);
  }

  private drawMap(): void {
    const isLarge = this.system.parts.size === 0 && this.shownSystem.regions !== undefined;
    byId("add").hidden = isLarge || this.file.value(["kind"]) === "lab";
    this.map.draw(this.shownSystem, {
      ...(this.simulation.run === undefined ? {} : { figures: this.simulation.run.figures }),
      ...(this.chosen === undefined ? {} : { chosen: this.chosen }),
      window: this.simulation.window,
    });
  }

  private drawPanel(): void {
    this.panel.draw(this.chosen === undefined ? undefined : this.panelState(this.chosen), this.problems);
  }

  private panelState(chosen: string): PanelState {
    const { file } = this;
    const [, name] = partPath(chosen);
    const faults = this.faultsOf(chosen);
    const otherFaults = this.simulation.bars
      .map((bar, place) => ({ bar, place }))
      .filter(({ place }) => !faults.some((fault) => fault.place === place));
    return {
      ...{ system: this.shownSystem, chosen, length: this.next.length },
      at: this.simulation.clock?.text(this.nextAtMs(this.simulation.clock)) ?? "",
      ...{ faults, otherFaults },
      needs: this.needsOf(chosen),
      cached: this.cachedFor(chosen),
      rate: file.value(["traffic", name, "background", 0, "rate"]),
      uses: new Map(this.simulation.run?.result.needs?.map(({ key, most }) => [key, roundedUp(most)])),
    };
  }

  /** The faults that name a part, and the bursts of users' requests. */
  private faultsOf(id: string): OwnFault[] {
    const names = id.split(" > ").map((end) => partPath(end)[1] || end);
    return this.simulation.bars.flatMap((bar, place): OwnFault[] => {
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
  showMoment(cause: "run" | "seek"): void {
    const { run, window } = this.simulation;
    if (cause === "seek" && run !== undefined)
      this.next = { ...this.next, atMs: run.figures.startMs(window) };
    this.drawMap();
    this.drawPanel();
    if (cause === "run") this.map.showTrouble();
  }

  private nextAtMs(clock: RunClock): number {
    // Before the first result, a fault leaves some time without it, for comparison.
    const early = clock.fromMs + Math.round(clock.lengthMs / 5000) * 1000;
    const shown = this.simulation.run?.figures.startMs(this.simulation.window) ?? early;
    const lengthMs = milliseconds(this.next.length) ?? MINUTE_MS;
    return clock.within(this.next.atMs ?? shown, Math.min(lengthMs, clock.lengthMs));
  }

  private setNextFault(name: "at" | "length", text: string): string | undefined {
    const { clock } = this.simulation;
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

  goWithout(part: string): void {
    const callers = [...this.system.links.values()].flatMap(({ from, to }) =>
      from.startsWith("services/") && partPath(to)[1] === part ? [partPath(from)[1]] : [],
    );
    if (callers.length === 0) this.say(`No service calls ${part}.`);
    else this.change((file) => goWithout(file, callers, part));
  }

  private breakIt(way: Break): void {
    const { clock } = this.simulation;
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

  chooseBar(place: number): void {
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

  moveBar(place: number, at: string, length: string, to: string): void {
    const path = this.simulation.bars[place]?.path ?? [];
    const isFault = path[0] === "faults";
    this.change((file) => {
      file.set([...path, isFault ? "at" : "from"], at);
      file.set([...path, isFault ? "for" : "to"], isFault ? length : to);
    });
  }

  removeBar(place: number): void {
    const path = this.simulation.bars[place]?.path;
    if (path !== undefined) this.change((file) => file.remove(path));
  }
}
