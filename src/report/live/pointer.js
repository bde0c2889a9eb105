// The values of a row under the pointer, a drag that zooms, and the keys for both.
import { data } from "./data.js";
import { clock, said } from "./words.js";
import { allRows, axisPlot, rows, shareAt, shown, zoom } from "./zoom.js";

const DRAG_PX_MIN = 6;
const TIP_GAP_PX = 14;

function made(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

const [tip, cursor] = ["tip", "cursor"].map((className) =>
  allRows.appendChild(Object.assign(made("div"), { className, hidden: true })),
);
let pointedMs;
let pointedPlot;

/** The distance of a moment from the left edge of all rows [px]. */
function offsetOf(ms) {
  const { left, width } = axisPlot.getBoundingClientRect();
  return left - allRows.getBoundingClientRect().left + width * shareAt(ms);
}

function timeAt({ clientX }) {
  const { left, width } = axisPlot.getBoundingClientRect();
  return shown.fromMs + ((shown.toMs - shown.fromMs) * (clientX - left)) / width;
}

const withinShown = (ms) => Math.min(shown.toMs - 1, Math.max(shown.fromMs, ms));

/** Marks a moment in all rows, or the period of a drag. */
function mark(fromMs, toMs = fromMs) {
  const [from, to] = [fromMs, toMs].map((ms) => offsetOf(withinShown(ms)));
  cursor.style.left = `${Math.min(from, to)}px`;
  cursor.style.width = `${Math.abs(to - from)}px`;
  cursor.hidden = false;
}

function point({ name, curves, outages, plot }, atMs) {
  const ms = withinShown(atMs);
  pointedMs = ms;
  pointedPlot = plot;
  const windowOf = ({ fromMs, windowMs }) => Math.floor((ms - fromMs) / windowMs);
  const [first] = curves;
  const times = [0, 1].map((end) =>
    clock(first.fromMs + (windowOf(first) + end) * first.windowMs, data.startOfDayMs, false),
  );
  tip.replaceChildren(
    made("b", made("bdi", name)),
    made("span", times.join(" to ")),
    ...curves.map((curve) =>
      made("span", made("bdi", curve.name), " ", made("b", said(curve.values[windowOf(curve)], curve.unit))),
    ),
    ...outages.filter(({ fromMs, toMs }) => fromMs <= ms && ms < toMs).map(({ text }) => made("em", text)),
  );
  tip.hidden = false;
  mark(ms);
  const [x, room] = [offsetOf(ms), allRows.clientWidth - tip.offsetWidth];
  const beside = x + TIP_GAP_PX <= room ? x + TIP_GAP_PX : x - TIP_GAP_PX - tip.offsetWidth;
  const { top, bottom } = plot.getBoundingClientRect();
  const y = bottom + tip.offsetHeight < innerHeight ? bottom + 4 : top - tip.offsetHeight - 4;
  tip.style.left = `${Math.max(0, beside)}px`;
  tip.style.top = `${y - allRows.getBoundingClientRect().top}px`;
}

function hide() {
  tip.hidden = true;
  cursor.hidden = true;
}

function zoomTo(...period) {
  hide();
  zoom(...period);
}

function followPointer(row) {
  const { plot } = row;
  let down;
  const isDrag = (event) => down !== undefined && Math.abs(event.clientX - down.clientX) >= DRAG_PX_MIN;
  plot.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    down = event;
    plot.setPointerCapture(event.pointerId);
  });
  plot.addEventListener("pointermove", (event) => {
    point(row, timeAt(event));
    if (isDrag(event)) mark(timeAt(down), timeAt(event));
  });
  plot.addEventListener("pointerup", (event) => {
    if (isDrag(event)) zoomTo(...[down, event].map((end) => withinShown(timeAt(end))).sort((a, b) => a - b));
    else point(row, timeAt(event));
    down = undefined;
  });
  plot.addEventListener("pointercancel", () => {
    down = undefined;
    hide();
  });
  // On a touch screen the values stay when the finger is lifted, because the reader reads them then.
  plot.addEventListener("pointerleave", ({ pointerType }) => pointerType === "touch" || hide());
  plot.addEventListener("dblclick", () => zoomTo());
}

/** All rows together are one stop of the tab key. */
function followKeys(row, i) {
  row.plot.tabIndex = i === 0 ? 0 : -1;
  row.plot.addEventListener("keydown", (event) => {
    const lengthMs = shown.toMs - shown.fromMs;
    const stepMs = Math.max(row.curves[0].windowMs, lengthMs / (event.shiftKey ? 20 : 200));
    const ms = pointedMs ?? shown.fromMs + lengthMs / 2;
    const moveTo = (other = row) => {
      other.plot.focus();
      point(other, ms);
    };
    const action = {
      ArrowLeft: () => point(row, ms - stepMs),
      ArrowRight: () => point(row, ms + stepMs),
      Home: () => point(row, shown.fromMs),
      End: () => point(row, shown.toMs),
      ArrowUp: () => moveTo(rows[i - 1]),
      ArrowDown: () => moveTo(rows[i + 1]),
      Enter: () => zoomTo(ms - lengthMs / 4, ms + lengthMs / 4),
      Escape: () => zoomTo(),
    }[event.key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  });
  // After a tap on another row, that row has its values before this one loses the focus.
  row.plot.addEventListener("blur", () => pointedPlot === row.plot && hide());
}

tip.setAttribute("role", "status");
rows.forEach((row, i) => {
  followPointer(row);
  followKeys(row, i);
});
rows[0]?.plot.setAttribute(
  "aria-description",
  "Arrow keys read values and change the row, Enter zooms in, Escape shows the whole run.",
);
document.getElementById("reset").addEventListener("click", () => zoomTo());
document.getElementById("zoom").hidden = false;
