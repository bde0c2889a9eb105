import { type Box, clamp, type Point, type Size } from "../../../report/map/shapes.ts";

/** Screen pixels for each pixel of the map: at most when it fits its frame, and at most when people zoom in. */
const SCALE_MAX = { fitted: 1.3, zoomed: 3 };
/** Space between the map and its frame [px]. */
const MARGIN = 8;

/** The section of the map that its `<svg>` element shows. Until people zoom in, that is the whole map. */
export class MapViewport {
  private readonly svg: SVGSVGElement;
  private size: Size = { width: 1, height: 1 };
  /** 1 shows the whole map. */
  private zoom = 1;
  private centre: Point = { x: 0, y: 0 };

  constructor(svg: SVGSVGElement) {
    this.svg = svg;
    new ResizeObserver(() => this.apply()).observe(svg.parentElement as HTMLElement);
  }

  get isZoomed(): boolean {
    return this.zoom > 1;
  }

  /** The scale at which a map fits the frame. */
  scaleFor({ width, height }: Size): number {
    const room = this.room;
    return Math.min(SCALE_MAX.fitted, room.width / (width + 2 * MARGIN), room.height / (height + 2 * MARGIN));
  }

  show(size: Size): void {
    this.size = size;
    this.svg.parentElement?.style.setProperty("--map-height", `${size.height}px`);
    this.apply();
  }

  fit(): void {
    this.zoom = 1;
    this.apply();
  }

  /** @param fixed the point of the map that stays in its place */
  zoomBy(factor: number, fixed = this.centre): void {
    const zoom = clamp(this.zoom * factor, 1, SCALE_MAX.zoomed / this.scaleFor(this.size));
    const share = 1 - this.zoom / zoom;
    this.zoom = zoom;
    this.panBy(share * (fixed.x - this.centre.x), share * (fixed.y - this.centre.y));
  }

  /** Moves the section, in pixels of the map. */
  panBy(right: number, down: number): void {
    this.centre = { x: this.centre.x + right, y: this.centre.y + down };
    this.apply();
  }

  /** Moves the section as little as needed to show a box, or at least its upper left corner. */
  reveal({ x, y, width, height }: Box): void {
    const seen = this.svg.viewBox.baseVal;
    this.panBy(
      Math.min(x - MARGIN - seen.x, Math.max(0, x + width + MARGIN - seen.x - seen.width)),
      Math.min(y - MARGIN - seen.y, Math.max(0, y + height + MARGIN - seen.y - seen.height)),
    );
  }

  /** The point of the map under the pointer. */
  pointAt({ clientX, clientY }: MouseEvent): Point {
    return new DOMPoint(clientX, clientY).matrixTransform(this.svg.getScreenCTM()?.inverse());
  }

  private get room(): Size {
    const { width, height } = this.svg.getBoundingClientRect();
    return { width: Math.max(1, width), height: Math.max(1, height) };
  }

  private apply(): void {
    const { size, room } = this;
    const scale = this.zoom * this.scaleFor(size);
    const width = room.width / scale;
    const height = room.height / scale;
    const within = (centre: number, seen: number, whole: number) => {
      const play = Math.max(0, (whole - seen) / 2 + MARGIN);
      return clamp(centre, whole / 2 - play, whole / 2 + play);
    };
    const x = within(this.centre.x, width, size.width);
    const y = within(this.centre.y, height, size.height);
    this.centre = { x, y };
    this.svg.setAttribute("viewBox", `${x - width / 2} ${y - height / 2} ${width} ${height}`);
    this.svg.classList.toggle("zoomed", this.isZoomed);
  }
}
