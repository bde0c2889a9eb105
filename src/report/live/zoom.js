// Draws the rows and their axis again for a part of the run. The page contains `piecesOf` as text (assets.ts).
import { piecesOf } from "../rows/pieces.ts";
import { data } from "./data.js";
import { unpacked } from "./unpacked.js";
import { clock } from "./words.js";

const ZOOM_MS_MIN = 30_000;
const TICK_STEPS_S = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800];
const TICK_PX = 84;
/** Width of a chart in its own units. */
const STRETCHED = 1000;

export const allRows = document.querySelector(".time-rows");
export const axisPlot = allRows.querySelector(".row-axis .strip-plot");
export const rows = [...allRows.querySelectorAll("section .strip-plot")].map((plot, i) => ({
  ...data.rows[i],
  curves: data.rows[i].curves.map((curve) => ({ ...curve, values: unpacked(curve.packed) })),
  plot,
}));

/** The period that the rows show. */
export const shown = { ...data.axis };

export const shareAt = (ms) => (ms - shown.fromMs) / (shown.toMs - shown.fromMs);

function drawn(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

const faultsShown = () =>
  data.faults.map((ms, i) => ({ at: shareAt(ms), number: i + 1 })).filter(({ at }) => at >= 0 && at <= 1);

function curvePaths(curve, scale) {
  const isLine = curve.look.mark === "line";
  const paths = new Map();
  let end;
  for (const { left, right, top, bottom, colour } of piecesOf(curve, curve.look, shown, scale)) {
    const [from, to] = [STRETCHED * left, STRETCHED * right];
    const start = isLine && end === left ? `V${top}` : `M${from},${top}`;
    paths.set(colour, `${paths.get(colour) ?? ""}${start}H${to}${isLine ? "" : `V${bottom}H${from}Z`}`);
    end = right;
  }
  return [...paths].map(([colour, d]) =>
    drawn("path", isLine ? { d, fill: "none", stroke: colour } : { d, fill: colour }),
  );
}

function rowChart({ scale, curves }) {
  const height = scale.bottom + 1;
  const rules = faultsShown().map(({ at }) => `M${STRETCHED * at},0V${height}`);
  const ground = [
    drawn("path", { d: rules.join(""), stroke: "var(--grid)" }),
    drawn("path", { d: `M0,${height - 0.5}H${STRETCHED}`, stroke: "var(--rule)" }),
  ];
  return drawn(
    "svg",
    {
      class: "zoomed",
      width: "100%",
      height,
      viewBox: `0 0 ${STRETCHED} ${height}`,
      preserveAspectRatio: "none",
    },
    ...(scale.top > 0 ? ground : []),
    ...curves.flatMap((curve) => (curve.look ? curvePaths(curve, scale) : [])),
  );
}

function zoomedAxis() {
  const { clientWidth: width, clientHeight: height } = axisPlot;
  const seconds = (shown.toMs - shown.fromMs) / 1000;
  const stepMs = 1000 * (TICK_STEPS_S.find((s) => seconds / s <= width / TICK_PX) ?? 21_600);
  const marks = [];
  const first = Math.ceil((shown.fromMs + data.startOfDayMs) / stepMs) * stepMs - data.startOfDayMs;
  for (let ms = first; ms <= shown.toMs; ms += stepMs) {
    const at = shareAt(ms);
    const x = `${100 * at}%`;
    marks.push(drawn("rect", { x, y: height - 5, width: 1, height: 5 }));
    if (width * Math.min(at, 1 - at) > TICK_PX / 3)
      marks.push(
        drawn("text", { class: "tick", x, y: height - 8 }, clock(ms, data.startOfDayMs, stepMs >= 60_000)),
      );
  }
  let freePx = 9;
  for (const { at, number } of faultsShown()) {
    const px = Math.max(freePx, at * width);
    freePx = px + 19;
    const badge = [drawn("circle", { r: 9 }), drawn("text", { class: "number", y: 4 }, number)];
    marks.push(drawn("svg", { x: `${(100 * px) / width}%`, y: 10 }, ...badge));
  }
  return drawn("svg", { class: "zoomed strip-labels", width: "100%", height }, ...marks);
}

/** The rest of a label at the edge of a row would read as another number. */
function hideCutLabels() {
  const { left, right } = axisPlot.getBoundingClientRect();
  const labels = [...allRows.querySelectorAll(".row-labels :is(.peak, .loss)")];
  for (const [label, box] of labels.map((one) => [one, one.getBoundingClientRect()]))
    label.setAttribute("visibility", box.left < left - 2 || box.right > right + 2 ? "hidden" : "visible");
}

/** Shows a period in all rows; without arguments, the whole run. */
export function zoom(fromMs = data.axis.fromMs, toMs = data.axis.toMs) {
  const { axis } = data;
  const [middle, half] = [(fromMs + toMs) / 2, Math.max(ZOOM_MS_MIN, toMs - fromMs) / 2];
  shown.fromMs = Math.max(axis.fromMs, middle - half);
  shown.toMs = Math.min(axis.toMs, middle + half);
  const isZoomed = shown.fromMs > axis.fromMs || shown.toMs < axis.toMs;
  for (const old of allRows.querySelectorAll(".zoomed")) old.remove();
  allRows.classList.toggle("is-zoomed", isZoomed);
  allRows.style.setProperty("--axis-left", shareAt(axis.fromMs));
  allRows.style.setProperty("--axis-width", shareAt(axis.toMs) - shareAt(axis.fromMs));
  document.getElementById("reset").hidden = !isZoomed;
  hideCutLabels();
  if (!isZoomed) return;
  axisPlot.prepend(zoomedAxis());
  for (const row of rows) row.plot.prepend(rowChart(row));
}
