// The form of a question: sliders, a field for any other parameter, and the page's address.
import { isInAddress, setsIn } from "./address.js";
import { aboutText, answer, say, shownSets, showUnchanged } from "./answers.js";
import { ask, data } from "./engine.js";
import { knobs, positionOf, positionText, setsOf } from "./sliders.js";

const panel = document.getElementById("what-if");
const form = panel.querySelector("form");
const wrong = document.getElementById("what-if-wrong");
const meaning = document.getElementById("what-if-meaning");
const { path, value } = form.elements;

const showValue = (knob) => {
  const text = positionText(knob);
  knob.previousElementSibling.textContent = text;
  knob.setAttribute("aria-valuetext", text);
};

/** Accepts a parameter in the form that "Copy command" writes: "--set access.servers=560". */
function splitNamed() {
  const [, name, text] = /^(?:--set[ =])?\s*'?([^=]+)=(.*?)'?$/.exec(path.value.trim()) ?? [];
  if (name !== undefined) [path.value, value.value] = [name, text];
}

/** The overrides in the form: all sliders that were moved, and the named parameter. */
function setsOfForm() {
  splitNamed();
  const moved = knobs.filter((knob) => knob.value !== knob.defaultValue);
  const sets = moved.flatMap((knob) => setsOf(knob));
  return path.value.trim() === "" ? sets : [...sets, `${path.value.trim()}=${value.value.trim()}`];
}

/**
 * Validates the overrides, then simulates them.
 *
 * @param isWanted whether the reader still wants them after the validation
 */
async function check(sets, isWanted = () => true) {
  wrong.textContent = "";
  if (sets.length === 0) {
    wrong.textContent = "Nothing has changed yet: move a slider, or name a parameter.";
    return;
  }
  say("Checking the changes.");
  try {
    const { problems, yaml } = await ask({ ask: "check", sets, window: data.window, seed: data.seeds[0] });
    say("");
    if (!isWanted()) return;
    wrong.textContent = problems.join("\n");
    if (problems.length === 0) answer(sets, yaml);
  } catch (error) {
    say("");
    wrong.textContent = `The simulator does not run in this browser: ${error.message}`;
  }
}

/** Shows the meaning, limits and source of the named parameter. */
async function explain() {
  splitNamed();
  const name = path.value.trim();
  if (name === "") return;
  const { parameter } = await ask({ ask: "parameter", path: name });
  if (path.value.trim() !== name) return;
  const { expected, limits, source } = parameter ?? {};
  meaning.textContent =
    parameter === undefined
      ? "There is no parameter with this name."
      : `${parameter.meaning}. Write ${expected}${limits === "" ? "" : `, ${limits}`}. Current value: ${parameter.value || "none"}. Source: ${source}.`;
}

for (const knob of knobs) {
  showValue(knob);
  knob.addEventListener("input", () => showValue(knob));
  // On Enter, browsers submit a form from text fields only.
  knob.addEventListener("keydown", ({ key }) => key === "Enter" && form.requestSubmit());
}
form.addEventListener("submit", (event) => {
  event.preventDefault();
  check(setsOfForm());
});
path.addEventListener("change", explain);
form.querySelector("details").addEventListener(
  "toggle",
  async () => {
    const { names } = await ask({ ask: "names" });
    document.getElementById("what-if-paths").append(...names.map((name) => new Option(name)));
  },
  { once: true },
);
document.getElementById("what-if-time").textContent = aboutText();
panel.hidden = false;

/** Fills the form with overrides, so that the reader can change them. */
function fill(sets) {
  path.value = value.value = "";
  for (const knob of knobs) knob.value = knob.defaultValue;
  for (const set of sets) {
    const { knob, number } = positionOf(set) ?? {};
    if (knob !== undefined) {
      knob.value = number;
      if (setsOf(knob).every((one) => sets.includes(one))) continue;
      knob.value = knob.defaultValue;
    }
    const at = set.indexOf("=");
    [path.value, value.value] = [set.slice(0, at), set.slice(at + 1)];
    form.querySelector("details").open = true;
  }
  knobs.forEach(showValue);
}

/** Shows what a reload would show: the original report, and then the changes in the address. */
function followAddress() {
  wrong.textContent = "";
  if (isInAddress(shownSets())) return;
  const sets = setsIn(location.hash);
  showUnchanged();
  fill(sets);
  if (sets.length > 0) check(sets, () => isInAddress(sets));
}
// Unlike `hashchange`, this event comes before the browser restores the position of an earlier page.
addEventListener("popstate", () => {
  followAddress();
  if (!isInAddress([])) panel.scrollIntoView();
});
followAddress();
