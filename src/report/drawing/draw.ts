import * as vega from "vega";
import { compile, type TopLevelSpec } from "vega-lite";
import { escaped } from "../../result/text/escaped.ts";
import { titleSvg } from "./axis-title.ts";
import type { Drawing } from "./chart.ts";
import { inPlace } from "./plot-layer.ts";
import { rounded, shortPath } from "./short-path.ts";
import type { Frame } from "./tokens.ts";

/** vega's own text renderer. Exported but missing from its types; `View.toSVG` would give the same text as a promise. */
interface SvgRenderer {
  initialize(element: null, width: number, height: number, origin: readonly [number, number]): SvgRenderer;
  render(scene: unknown): SvgRenderer;
  svg(): string;
}
const { SVGStringRenderer } = vega as unknown as { SVGStringRenderer: new () => SvgRenderer };

/** Axis and text in the page's own ink; fonts come from the page. */
const CONFIG = {
  background: null,
  font: "inherit",
  view: { stroke: null },
  axis: {
    labelColor: "var(--muted)",
    titleColor: "var(--muted)",
    labelFontSize: 11,
    titleFontSize: 11,
    titleFontWeight: "normal",
    domainColor: "var(--rule)",
    tickColor: "var(--rule)",
    gridColor: "var(--grid)",
    labelLimit: 0,
    titleLimit: 0,
    tickSize: 4,
  },
};

/** Call this once for each report, so that clip paths get the same numbers every time. */
export function startDrawing(): void {
  vega.resetSVGDefIds();
}

type Plot = Omit<Drawing, "lead" | "table" | "keys">;

function compiled(drawing: Plot, desk: Frame): vega.Spec {
  const whole = {
    ...drawing.spec(desk),
    params: [{ name: "ticks", value: drawing.ticks(desk) }],
    width: desk.width,
    height: desk.height,
    autosize: { type: "none" },
    config: CONFIG,
  };
  return compile(whole as unknown as TopLevelSpec).spec;
}

/** The current scene of a view as text, without a canvas or a clock. */
function svgOf(
  view: vega.View,
  { name, width, height, left, right, top, bottom }: Frame,
  label: string,
): string {
  const across = left + width + right;
  const down = top + height + bottom;
  const svg = new SVGStringRenderer()
    .initialize(null, across, down, [left, top])
    .render((view.scenegraph() as unknown as { root: unknown }).root)
    .svg();
  const opening = `<svg class="plot ${name}" role="img" aria-label="${escaped(label)}" viewBox="0 0 ${across} ${down}">`;
  // The clip paths of a hidden drawing have no effect, so the drawings for desktops and phones need their own ids.
  return slimSvg(svg.replace(/^<svg[^>]*>/, () => opening)).replace(
    /(?:<clipPath id="|"url\(#)clip\d+/g,
    `$&-${name}`,
  );
}

/** A chart as static SVG, for desktops and for phones. */
export function drawSvgs(
  drawing: Plot,
  frames: readonly [wide: Frame, phone: Frame],
  label: string,
): string[] {
  const view = new vega.View(vega.parse(compiled(drawing, frames[0])), { renderer: "none" });
  const svgs = frames.map((frame) => {
    view
      .signal("width", frame.width)
      .signal("height", frame.height)
      .signal("ticks", drawing.ticks(frame))
      .run();
    return inPlace(svgOf(view, frame, label), drawing.axisTitle ? titleSvg(drawing.axisTitle, frame) : "");
  });
  view.finalize();
  return svgs;
}

/** Width of a stretched chart in its own units. */
const STRETCHED = 1000;

/**
 * Prepares a chart without text, which takes the width of its container. The specification is compiled once, on first use.
 *
 * @returns a function that draws the chart as static SVG, from the rows of its named data sets
 */
export function stretchedChart(
  spec: object,
): (height: number, data: Readonly<Record<string, readonly object[]>>) => string {
  let runtime: vega.Runtime | undefined;
  return (height, data) => {
    const whole = {
      ...spec,
      width: STRETCHED,
      height: 1,
      autosize: { type: "none" },
      config: { ...CONFIG, aria: false },
    };
    runtime ??= vega.parse(compile(whole as unknown as TopLevelSpec).spec);
    const view = new vega.View(runtime, { renderer: "none" }).height(height);
    for (const [name, rows] of Object.entries(data)) view.data(name, rows);
    const svg = svgOf(
      view.run(),
      { name: "wide", width: STRETCHED, height, left: 0, right: 0, top: 0, bottom: 0 },
      "",
    );
    view.finalize();
    const opening = `<svg width="100%" height="${height}" viewBox="0 0 ${STRETCHED} ${height}" preserveAspectRatio="none" aria-hidden="true">`;
    return svg
      .replace(/^<svg[^>]*>/, opening)
      .replace(/ class="[^"]*"/g, "")
      .replaceAll("<g/>", "");
  };
}

/** A group of marks and the marks in it. */
const GROUP =
  /<g class="(mark-[^"]*)"([^>]*)>((?:<(?:line|path|rect|text)\b[^>]*(?:\/>|>[^<]*<\/text>))+)<\/g>/g;
const MARK = /<(?:line|path|rect|text)\b([^>]*?)\/?>/g;

/** Attributes of axes that the page's style sets instead. */
const AXIS = /role-axis-(?:grid|tick|domain|label|title)$/;
const STYLED =
  / (?:fill="var\(--muted\)"|font-size="11px"|stroke="var\(--(?:grid|rule)\)"|stroke-width="1")/g;

/** Attributes that a mark inherits from its group. */
const INHERITED = [
  "fill",
  "fill-opacity",
  "stroke",
  "stroke-width",
  "stroke-opacity",
  "stroke-dasharray",
  "stroke-linejoin",
  "text-anchor",
  "font-size",
];

/** Moves attributes that all marks of a group share to the group. */
function hoisted(svg: string): string {
  return svg.replace(GROUP, (_, name: string, rest: string, inside: string) => {
    const marks = [...inside.matchAll(MARK)].map(([, attributes = ""]) => attributes);
    const shared = INHERITED.flatMap((attribute) => {
      const found = new RegExp(` ${attribute}="[^"]*"`).exec(marks[0] ?? "")?.[0];
      return found !== undefined && marks.every((mark) => mark.includes(found)) ? [found] : [];
    });
    const left = shared.reduce((text, attribute) => text.replaceAll(attribute, ""), inside);
    const own = AXIS.test(name) ? shared.map((text) => text.replace(STYLED, "")) : shared;
    return `<g class="${name}"${rest}${own.join("")}>${left}</g>`;
  });
}

/** Every layer is clipped to the same plot: one clip path is enough. */
function onceClipped(svg: string): string {
  const ids = new Map<string, string>();
  const names = new Map<string, string>();
  const left = svg.replace(
    /<clipPath id="([^"]*)">(.*?)<\/clipPath>/g,
    (whole, id: string, shape: string) => {
      const known = ids.get(shape);
      names.set(id, known ?? id);
      if (known !== undefined) return "";
      ids.set(shape, id);
      return whole;
    },
  );
  return left.replace(/url\(#(clip\d+)\)/g, (_, id: string) => `url(#${names.get(id) ?? id})`);
}

const AXIS_LINES = /<g class="(role-axis-(?:grid|tick|domain))">((?:<line[^>]*\/>)+)<\/g>/g;
const LINE =
  /<line(?: transform="translate\(([\d.-]+)(?:,([\d.-]+))?\)")?(?: x2="([^"]*)")?(?: y2="([^"]*)")?\/>/g;

/** Draws the ticks or grid lines of an axis as one path. Lines with further attributes stay as they are. */
const withAxisPaths = (svg: string): string =>
  svg.replace(AXIS_LINES, (whole, name: string, lines: string) => {
    const path = lines.replace(LINE, (_, x = 0, y = 0, right = 0, down = 0) => `M${x},${y}l${right},${down}`);
    return path.includes("<") ? whole : `<path class="${name}" d="${path}"/>`;
  });

/** Removes attributes that only vega's own renderer needs, and rounds numbers to a tenth of a pixel. */
function slimSvg(svg: string): string {
  const plain = svg
    .replace(/<path class="(?:back|fore)ground"[^>]*\/>/g, "")
    // The whole drawing has a label, so parts need none.
    .replace(/ aria-label="[XY]-axis[^"]*"/g, "")
    .replace(
      / (?:pointer-events="none"|opacity="1"|fill-opacity="1"|stroke-width="1"|font-family="inherit"|font-weight="normal"|aria-hidden="true"|role="graphics-[a-z]*"|aria-roledescription="[^"]*")/g,
      "",
    )
    .replace(/ (d|transform|x2|y2)="([^"]*)"/g, (_, name: string, value: string) => {
      return ` ${name}="${name === "d" ? shortPath(value) : rounded(value)}"`;
    })
    .replace(/ transform="translate\(0,0\)"/g, "")
    .replace(/(translate\([\d.-]+),0\)/g, "$1)")
    .replace(/ [xy]2="0"/g, "");
  const short = onceClipped(hoisted(plain))
    .replace(/ class="mark-group role-axis"/g, "")
    .replace(/class="mark-(?:rule|text|rect) (?:role-mark )?/g, 'class="');
  return withAxisPaths(short);
}
