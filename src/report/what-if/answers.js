// Variants of the run: which is simulated next, the table that compares them, and the page that compares two of them.
import { commandOf, hashOf, putInAddress } from "./address.js";
import { ask, data } from "./engine.js";
import { showComparison, showOriginal } from "./shown-page.js";
import { positionOf, positionText } from "./sliders.js";

const byId = (id) => document.getElementById(id);
const holder = byId("what-if-answers");
const { seeds, window: asked } = data;

/** The report's own run. Its figures come from the report until this browser has simulated the run, too. */
const asItWas = { sets: [], runs: [], wanted: 1, column: asked.why === "" ? data.column : undefined };
const questions = [];
/** The variant that the address names. */
let shown = asItWas;
let running;
/** Events that this browser simulates in a millisecond, once it has simulated some. */
let speed = 500;

export const shownSets = () => shown.sets;

export const say = (text) => {
  byId("what-if-said").textContent = text;
};

/** "Access servers 560, sets.health.maskedMax = 20%" */
function nameOf({ sets }) {
  const named = sets.map((set) => {
    const { knob, number } = positionOf(set) ?? {};
    if (knob === undefined) return set.replace("=", " = ");
    return `${knob.labels[0].textContent} ${positionText(knob, number, "")}`;
  });
  return named.length === 0 ? "Unchanged" : [...new Set(named)].join(", ");
}

const secondsText = (ms) =>
  ms < 90_000 ? `${Math.max(1, Math.round(ms / 1000))} s` : `${Math.round(ms / 60_000)} min`;

/** How long the first question takes. The unchanged run is simulated as well, for the charts. */
export const aboutText = () => `Takes about ${secondsText(expectedMs())}, and as long again for the charts.`;

function expectedMs() {
  const [first] = asItWas.runs;
  return (first?.replication.events ?? Math.min(data.events, 30e6)) / speed;
}

/** The next variant to simulate: first one run of each question, then the unchanged run, then more seeds of both. */
function next() {
  const most = Math.max(0, ...questions.map(({ wanted }) => wanted));
  for (let i = 0; i < most; i++) {
    const open = ({ runs, wanted, failed }) => runs.length === i && wanted > i && !failed;
    const found = questions.find(open) ?? (asItWas.runs.length === i ? asItWas : undefined);
    if (found !== undefined) return found;
  }
  return undefined;
}

async function work() {
  if (running !== undefined) return;
  running = next();
  if (running === undefined) return;
  const variant = running;
  Object.assign(variant, { control: new AbortController(), share: 0, beganMs: performance.now() });
  draw();
  const onShare = (share) => {
    variant.share = share;
    showProgress(variant);
  };
  const { sets } = variant;
  const command = commandOf(data.command, sets);
  const question = { ask: "run", sets, window: asked, seed: seeds[variant.runs.length], command };
  try {
    const ran = await ask(question, { onShare, signal: variant.control.signal });
    speed = ran.replication.events / (performance.now() - variant.beganMs);
    variant.runs.push(ran);
    variant.column ??= ran.column;
    if (variant !== asItWas) say(`${nameOf(variant)}: ${ran.column.headline}.`);
    else if (variant.runs.length === 1) compareWithPage(ran);
  } catch (error) {
    if (!variant.control.signal.aborted) {
      variant.failed = true;
      say(`${nameOf(variant)} could not be simulated: ${error.message}`);
    }
  }
  running = undefined;
  draw();
  if (shown !== asItWas && (variant === shown || variant === asItWas)) await show(shown);
  await work();
}

/** Adds a note if this browser's figures differ from those of the report. */
function compareWithPage({ column, result }) {
  asItWas.column = column;
  const { totals } = JSON.parse(result);
  if (data.writtenBy !== data.base.version)
    asItWas.note = `simulated again: the report's own numbers are from hongbao ${data.writtenBy}`;
  else if (asked.why === "" && !isSame(totals, data.totals))
    asItWas.note =
      "simulated again: this browser calculates differently from the machine that made the report";
}

function isSame(a, b) {
  if (typeof a !== "object" || a === null || b === null) return a === b;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

/** Shows a variant in the whole page, compared with the unchanged run. Until both have been simulated, the page is the original report. */
async function show(variant) {
  shown = variant;
  draw();
  const pairs = variant === asItWas ? 0 : Math.min(variant.runs.length, asItWas.runs.length);
  if (pairs === 0) return showOriginal();
  const [before, after] = [asItWas, variant].map(({ runs }) => runs.slice(0, pairs));
  const { page, message } = await ask({ ask: "draw", sets: variant.sets, before, after }).catch(
    (error) => error,
  );
  if (shown !== variant) return;
  if (page === undefined) {
    showOriginal();
    return say(`The page could not be drawn: ${message}`);
  }
  showComparison(page);
  say(
    `${nameOf(variant)}: ${variant.column.headline}. Above, the page shows both runs: A is the unchanged run, B the changed one.`,
  );
}

/** Shows the original report. The address stays as it is. */
export function showUnchanged() {
  show(asItWas);
  say(questions.length === 0 ? "" : "The page shows the unchanged run.");
}

function choose(variant) {
  putInAddress(variant.sets);
  if (variant === asItWas) showUnchanged();
  else show(variant);
}

/** Asks a question that has been checked. */
export function answer(sets, yaml) {
  const known = questions.find((question) => hashOf(question.sets) === hashOf(sets));
  const question = known ?? { sets, yaml, runs: [], wanted: 1 };
  if (known === undefined) questions.push(question);
  if (!question.failed) say(`Simulating ${nameOf(question)}.`);
  choose(question);
  work();
}

function drop(question) {
  questions.splice(questions.indexOf(question), 1);
  question.control?.abort();
  if (shown === question) choose(asItWas);
  say(`${nameOf(question)} was removed.`);
  // Without questions, the unchanged run need not be simulated.
  if (questions.length === 0) asItWas.control?.abort();
  draw();
  holder.focus();
}

function element(name, content, attributes = {}) {
  const made = document.createElement(name);
  made.append(...[content].flat());
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  return made;
}

function button(text, variant, act, attributes = {}) {
  const made = element("button", text, {
    type: "button",
    "aria-label": `${text}: ${nameOf(variant)}`,
    ...attributes,
  });
  made.addEventListener("click", act);
  return made;
}

function showProgress(variant) {
  const bar = holder.querySelector("progress");
  if (bar === null) return;
  bar.value = variant.share;
  bar.nextElementSibling.textContent = leftText(variant);
}

function leftText({ share, beganMs }) {
  const goneMs = performance.now() - beganMs;
  return `${secondsText(share > 0.02 ? (goneMs * (1 - share)) / share : expectedMs())} left`;
}

/** The command that simulates a variant. Its scale may be finer than the page's. */
function commandTo({ runs: [ran], sets }) {
  return ran === undefined ? commandOf(data.command, sets) : JSON.parse(ran.result).command;
}

/** Copies a text if the browser allows it, and always shows the text until the reader closes it. */
async function copy(text, kind) {
  byId("what-if-copied")?.remove();
  const copied = element("div", [], { id: "what-if-copied" });
  const shownText = element("pre", text, { tabindex: "0", class: kind });
  const close = element("button", "Close", { type: "button", "aria-label": "Close the copied text" });
  close.addEventListener("click", () => {
    copied.remove();
    holder.focus();
  });
  copied.append(close, shownText);
  holder.after(copied);
  try {
    await navigator.clipboard.writeText(text);
    say("Copied.");
  } catch {
    getSelection().selectAllChildren(shownText);
    say("The text is selected. Copy it with the keyboard.");
  }
}

function head(variant) {
  const parts = [element("b", nameOf(variant))];
  if (variant.note) parts.push(element("small", variant.note));
  if (variant.runs.length > 1) parts.push(element("small", `${variant.runs.length} seeds`));
  if (variant === running) {
    const bar = element("progress", [], {
      max: 1,
      value: variant.share,
      "aria-label": `Simulating ${nameOf(variant)}`,
    });
    parts.push(bar, element("small", leftText(variant)));
  }
  const buttons = element("div", []);
  parts.push(buttons);
  if (variant === asItWas || variant.runs.length > 0)
    buttons.append(
      button("Show", variant, () => choose(variant), { "aria-pressed": String(variant === shown) }),
    );
  if (variant === asItWas) return element("th", parts, { scope: "col" });
  if (variant.runs.length > 0 && variant.wanted < seeds.length)
    buttons.append(
      button("More seeds", variant, () => {
        variant.wanted = seeds.length;
        work();
        draw();
      }),
    );
  buttons.append(
    button("Copy command", variant, () => copy(commandTo(variant), "command")),
    button("Copy YAML", variant, () => copy(variant.yaml, "file")),
    button(variant.runs.length === 0 ? "Cancel" : "Remove", variant, () => drop(variant)),
  );
  return element("th", parts, { scope: "col" });
}

/** @param isOwn whether to show the variant's own limit, because limits differ between variants */
function cellOf({ column, failed }, id, isOwn) {
  const cell =
    id === "verdict" ? { ...column, text: column?.headline } : column?.cells.find((one) => one.id === id);
  if (cell?.text === undefined) return element("td", failed ? "failed" : "…");
  const text = element("span", `${cell.sign} ${cell.text}`.trim(), { class: `tone ${cell.tone}` });
  return element("td", isOwn ? [text, element("small", ` ${cell.limit || "no limit"}`)] : text);
}

/** The table that compares the goals of all variants. */
function draw() {
  if (questions.length === 0) return holder.replaceChildren();
  const variants = [asItWas, ...questions];
  const rows = new Map([["verdict", { name: "Verdict", limit: "" }]]);
  const changed = new Set();
  for (const { column } of variants)
    for (const cell of column?.cells ?? []) {
      if (rows.has(cell.id) && rows.get(cell.id).limit !== cell.limit) changed.add(cell.id);
      rows.set(cell.id, cell);
    }
  const body = [...rows].map(([id, { name, limit }]) =>
    element("tr", [
      element("th", [name, element("small", changed.has(id) ? "" : limit)], { scope: "row" }),
      ...variants.map((variant) => cellOf(variant, id, changed.has(id))),
    ]),
  );
  const focused = document.activeElement?.getAttribute("aria-label");
  const header = element("thead", element("tr", [element("td", ""), ...variants.map(head)]));
  const caption = element("caption", "The same run with other values, side by side");
  holder.replaceChildren(element("table", [caption, header, element("tbody", body)]));
  // Keeps the keyboard's focus at the same button of the new table.
  if (focused) [...holder.querySelectorAll("button")].find((one) => one.ariaLabel === focused)?.focus();
}
