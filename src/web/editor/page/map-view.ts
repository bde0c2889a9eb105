import { greatest, least } from "d3-array";
import type { MapItem } from "../../../report/map/diagram.ts";
import {
  type DrawnSpot,
  drawingMarkup,
  drawingOf,
  type MapDrawing,
  type MapOptions,
  scenesOf,
  windowsOf,
} from "../../../report/map/draw-map.ts";
import { excerptOf, type RatedPart } from "../../../report/map/excerpt.ts";
import type { SystemParts } from "../../../report/map/parts.ts";
import type { Box, Point } from "../../../report/map/shapes.ts";
import { mapId } from "../../../result/component-id.ts";
import { escaped } from "../../../result/text/escaped.ts";
import { html, isPhone, nothing, render, repeat, svg } from "./dom.ts";
import { buttonTemplate, elementTemplate, idOf } from "./map-template.ts";
import { MapViewport } from "./map-viewport.ts";

/** What people do on the map. */
interface MapActs {
  /** @param isByKey whether the focus should follow into the panel */
  readonly choose: (id: string | undefined, isByKey: boolean) => void;
  readonly connect: (from: string, to: string) => void;
  readonly remove: (id: string) => void;
}

interface ViewOptions extends MapOptions {
  /** The id of the part or link that is chosen. */
  readonly chosen?: string;
}

type Button = DrawnSpot & { readonly item: MapItem };

/** Movement until which a pressed mouse button is a click [px]. */
const CLICK_PX = 4;
/** Widths for which the map is laid out [px]. The layout that fits the frame at the largest scale is shown. */
const ROOMS = { desk: [940, 1080, 1400], phone: [358] };
const ZOOM_STEP = 1.4;
/** Movement of the wheel for one step [px]. */
const WHEEL_PX = 200;

/** The arrow keys, as steps to the right and down. */
const DIRECTIONS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

const isButton = (spot: DrawnSpot): spot is Button =>
  spot.item !== undefined && !("link" in spot.item && spot.item.link.kind === "place");

/** The id of an item at which an arrow can begin: a component that the file defines. */
const callerIdOf = (item: MapItem | undefined): string | undefined =>
  item !== undefined && "part" in item && item.part.settings !== undefined ? item.part.id : undefined;

/** The box of a part, the title of a frame, or the middle of an arrow without a label. */
function handleOf({ item, box, points = [] }: Button): Box {
  if (box === undefined) return { ...(points[points.length >> 1] as Point), width: 0, height: 0 };
  return item.shape === "frame" ? { ...box, height: 24 } : box;
}

/** The map, with mouse, touch and keys. People draw an arrow by dragging from one part to another. */
export class MapView {
  private readonly svg: SVGSVGElement;
  private readonly tools = document.createElement("div");
  private readonly viewport: MapViewport;
  private readonly acts: MapActs;
  private options: ViewOptions = {};
  /** The system of the drawing, as text. */
  private drawnSystem = "";
  private drawing: MapDrawing = { width: 1, height: 1, spots: [] };
  /** The parts of a large system that are not drawn, and the last of them that people asked for. */
  private others: readonly RatedPart[] = [];
  private wanted: string | undefined;
  /** The key of the item that the Tab key reaches. Arrow keys lead from there to the others. */
  private tabStop: string | undefined;
  /** The path of the arrow that people are drawing. */
  private newLink: string | undefined;

  constructor(element: SVGSVGElement, acts: MapActs) {
    this.svg = element;
    this.acts = acts;
    this.viewport = new MapViewport(element);
    this.tools.className = "map-tools";
    element.after(this.tools);
    element.addEventListener("pointerdown", (event) => this.press(event));
    element.addEventListener("keydown", (event) => this.key(event));
    element.addEventListener("wheel", (event) => this.wheel(event), { passive: false });
  }

  /** Draws the system. Positions change only with the system and its run, so the eye keeps its place during playback. */
  draw(system: SystemParts, options: ViewOptions): void {
    const { figures, chosen } = options;
    const isHidden =
      system.parts.has(chosen ?? "") && !this.buttons.some(({ item }) => idOf(item) === chosen);
    if (isHidden) this.wanted = chosen;
    const text = JSON.stringify([
      [...system.parts.values()],
      [...system.links.values()],
      this.wanted,
      isPhone(),
    ]);
    if (text !== this.drawnSystem || figures !== this.options.figures) {
      const moments = figures ? windowsOf(figures) : [];
      const excerpt = excerptOf(system, moments, this.wanted);
      const scenes = scenesOf(excerpt.system, moments);
      const drawings = ROOMS[isPhone() ? "phone" : "desk"].map((room) => drawingOf(scenes, room));
      this.drawing = greatest(drawings, (drawing) => this.viewport.scaleFor(drawing)) as MapDrawing;
      this.others = excerpt.others;
      this.viewport.show(this.drawing);
      // Only a system that was just opened has no run.
      if (figures === undefined) this.viewport.fit();
    }
    this.drawnSystem = text;
    this.options = options;
    this.render();
  }

  /** Moves a zoomed map to the first part that is broken or loses requests. */
  showProblem(): void {
    const button = this.buttonAt(this.svg.querySelector(".faulty") ?? this.svg.querySelector(".part.bad"));
    if (button !== undefined) this.viewport.reveal(handleOf(button));
  }

  /** Moves the focus to a part or link; by default to the one that the Tab key reaches. */
  focus(id?: string): void {
    const copies = this.buttons.filter(({ item }) => id === undefined || idOf(item) === id);
    this.moveTo(copies.find(({ item }) => item.key === this.tabStop) ?? copies[0] ?? this.buttons[0]);
  }

  /** The whole map with its styles, as a picture for slides. */
  picture(): string {
    const styles = [...document.styleSheets].flatMap(({ cssRules }) =>
      [...cssRules].map(({ cssText }) => cssText),
    );
    const width = this.drawing.width + 16;
    const height = this.drawing.height + 16;
    const size = `viewBox="-8 -8 ${width} ${height}" width="${width}" height="${height}"`;
    const paper = `<rect x="-8" y="-8" width="100%" height="100%" fill="var(--card)"/>`;
    return `<svg xmlns="http://www.w3.org/2000/svg" font-family="Arial, sans-serif" ${size}><style>${escaped(styles.join(""))}</style>${paper}${drawingMarkup(this.drawing, this.step).text}</svg>`;
  }

  private get step(): number {
    const { figures, window = 0 } = this.options;
    return Math.min(window, (figures?.count ?? 1) - 1);
  }

  private get buttons(): Button[] {
    return this.drawing.spots.filter(isButton);
  }

  private buttonAt(target: EventTarget | null): Button | undefined {
    const key = (target as Element | null)?.closest<SVGElement>("[data-key]")?.dataset.key;
    return this.buttons.find(({ item }) => item.key === key);
  }

  private render(): void {
    const { buttons, step, viewport, others, newLink } = this;
    const stop =
      buttons.find(({ item }) => item.key === this.tabStop) ?? buttons.find(({ item }) => "part" in item);
    this.tabStop = stop?.item.key;
    const spots = repeat(
      this.drawing.spots,
      ({ item }, i) => item?.key ?? i,
      (spot) =>
        isButton(spot)
          ? buttonTemplate(spot.item, spot.at(step), {
              isChosen: idOf(spot.item) === this.options.chosen,
              isTabStop: spot === stop,
            })
          : elementTemplate(spot.at(step)),
    );
    render(svg`${spots}${newLink ? svg`<path class="new-link" d=${newLink}></path>` : nothing}`, this.svg);
    const list = html`<select aria-label="Components that are not drawn" @change=${(event: Event) => this.pick(event)}>
      <option value="">${others.length} more components</option>
      ${others.map(({ part, text }) => html`<option value=${part.id}>${part.name}${text && `: ${text}`}</option>`)}
    </select>`;
    render(
      html`${others.length > 0 ? list : nothing}
        <button type="button" aria-label="Zoom in" @click=${() => viewport.zoomBy(ZOOM_STEP)}>+</button>
        <button type="button" aria-label="Zoom out" @click=${() => viewport.zoomBy(1 / ZOOM_STEP)}>−</button>
        <button type="button" @click=${() => viewport.fit()}>Fit</button>`,
      this.tools,
    );
  }

  private pick({ target }: Event): void {
    const list = target as HTMLSelectElement;
    this.acts.choose(list.value, false);
    list.value = "";
  }

  private moveTo(button: Button | undefined): void {
    if (button === undefined) return;
    this.tabStop = button.item.key;
    this.render();
    this.viewport.reveal(handleOf(button));
    this.svg.querySelector<SVGElement>("[tabindex='0']")?.focus({ preventScroll: true });
  }

  private wheel(event: WheelEvent): void {
    // A narrow page scrolls, and its map may fill the screen.
    if (isPhone() && !event.ctrlKey) return;
    event.preventDefault();
    this.viewport.zoomBy(ZOOM_STEP ** (-event.deltaY / WHEEL_PX), this.viewport.pointAt(event));
  }

  /**
   * A click chooses the item on which it began, even if the map has changed since. A drag from a part of the file draws an arrow, and any
   * other drag moves the map.
   */
  private press(down: PointerEvent): void {
    if (down.button !== 0 || !down.isPrimary) return;
    const from = this.buttonAt(down.target)?.item;
    const callerId = down.pointerType === "touch" ? undefined : callerIdOf(from);
    const start = this.viewport.pointAt(down);
    const pressed = new AbortController();
    let isDrag = false;
    const move = (event: PointerEvent): void => {
      isDrag ||= Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) > CLICK_PX;
      if (isDrag) this.drag(start, this.viewport.pointAt(event), callerId !== undefined);
    };
    const end = (up: PointerEvent): void => {
      pressed.abort();
      this.newLink = undefined;
      this.tabStop = from?.key ?? this.tabStop;
      this.render();
      if (up.type !== "pointercancel") this.release(from, this.buttonAt(up.target)?.item, isDrag, callerId);
    };
    const { signal } = pressed;
    addEventListener("pointermove", move, { signal });
    addEventListener("pointercancel", end, { signal });
    addEventListener("pointerup", end, { signal });
  }

  private drag(start: Point, { x, y }: Point, drawsArrow: boolean): void {
    if (drawsArrow) {
      this.newLink = `M${start.x},${start.y}L${x},${y}`;
      this.render();
    } else this.viewport.panBy(start.x - x, start.y - y);
  }

  /** Ends a click or a drag. @param callerId the component at which an arrow begins, if the drag draws one */
  private release(
    from: MapItem | undefined,
    to: MapItem | undefined,
    isDrag: boolean,
    callerId?: string,
  ): void {
    const hasMovedMap = callerId === undefined && this.viewport.isZoomed;
    // A hand that slips within an item still clicks it, unless it has moved the map.
    const isSlip = from !== undefined && to?.key === from.key && !hasMovedMap;
    if (!isDrag || isSlip) {
      this.acts.choose(from && idOf(from), false);
      return;
    }
    if (callerId === undefined || to === undefined || !("part" in to)) return;
    const { id, kind, name } = to.part;
    if (to.shape === "frame" || id === callerId) return;
    // An arrow to a replica calls its database.
    this.acts.connect(callerId, kind === "replica" ? mapId("databases", name) : id);
  }

  private key(event: KeyboardEvent): void {
    const { key } = event;
    const { buttons } = this;
    const button = this.buttonAt(event.target);
    if (button === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    if (key in DIRECTIONS) this.moveTo(neighbourOf(button, buttons, key));
    else if (key === "PageDown") this.moveTo(buttons[(buttons.indexOf(button) + 1) % buttons.length]);
    else if (key === "PageUp") this.moveTo(buttons.at(buttons.indexOf(button) - 1));
    else if (key === "Enter" || key === " ") this.acts.choose(idOf(button.item), true);
    else if (key === "Delete" || key === "Backspace") this.acts.remove(idOf(button.item));
    else if (key === "Escape") this.acts.choose(undefined, false);
    else if (key === "+" || key === "=") this.viewport.zoomBy(ZOOM_STEP, handleOf(button));
    else if (key === "-") this.viewport.zoomBy(1 / ZOOM_STEP);
    else if (key === "0") this.viewport.fit();
    else return;
    event.preventDefault();
  }
}

/** The nearest button in the direction of an arrow key. */
function neighbourOf(from: Button, buttons: readonly Button[], key: string): Button | undefined {
  const [x, y] = DIRECTIONS[key] ?? [0, 0];
  const a = handleOf(from);
  const ahead = buttons.flatMap((button) => {
    const b = handleOf(button);
    const right = b.x - a.x + (b.width - a.width) / 2;
    const down = b.y - a.y + (b.height - a.height) / 2;
    const along = right * x + down * y;
    // The gap between both boxes, across the direction.
    const across =
      x === 0 ? Math.abs(right) - (a.width + b.width) / 2 : Math.abs(down) - (a.height + b.height) / 2;
    return along > 1 ? [{ button, distance: along + (across < 0 ? 0 : a.width + 2 * across) }] : [];
  });
  return least(ahead, ({ distance }) => distance)?.button;
}
