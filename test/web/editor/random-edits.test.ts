import { history, undo } from "@codemirror/commands";
import { EditorState } from "@codemirror/state";
import { groups } from "d3-array";
import { expect, test } from "vitest";
import { InputError } from "../../../src/scenario/input-error.ts";
import type { ValidDraft } from "../../../src/web/editor/page/draft.ts";
import type { Action, Field } from "../../../src/web/editor/page/fields/controls.ts";
import { additionsTo } from "../../../src/web/editor/page/panel/additions.ts";
import { panelOf } from "../../../src/web/editor/page/panel/panels.ts";
import { replacement } from "../../../src/web/editor/page/replacement.ts";
import { fromGallery, panelIds, valid } from "./drafts.ts";

const EDITS = 100;
const NAMES = [
  "Redis (sessions)",
  "2fa",
  `<b>"Bob's"</b> api`,
  "订单",
  "constructor",
  "true",
  "a: b # c",
  "eu",
  "load",
];
const TYPED = ["0", "3", "1,000", "", "-1", "many", "{", "50%"];

type Pick = <T>(choices: readonly T[]) => T;

/** Chooses with Lehmer's generator. */
function picker(seed: number): Pick {
  let state = seed;
  return (choices) => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length] ?? expect.fail("there is nothing to choose");
  };
}

function textFor({ isCheckbox, value, options, less, more }: Field, pick: Pick): string {
  if (isCheckbox) return String(value !== "true");
  return pick(options ?? [less, more, more, pick(TYPED)].flatMap((text) => text ?? []));
}

/** Any control of the bar or of any panel. Kinds of panels and of controls are equally likely, however many there are of each. */
function randomAction(draft: ValidDraft, pick: Pick): [string, Action | undefined] {
  const id = pick(pick(groups(panelIds(draft), (id) => (id.includes(">") ? "call" : id.split("/")[0])))[1]);
  const kind = pick([
    "add",
    "remove",
    "remove",
    "rename",
    "section",
    "section",
    "section",
    "section",
    "section",
  ]);
  if (kind === "add") {
    const { label, action } = pick(additionsTo(draft));
    return [`add ${label}`, action(draft, id)];
  }
  const panel = panelOf(draft, id);
  if (kind === "remove" || panel === undefined || panel.sections.length === 0)
    return [`remove ${id}`, panel?.remove];
  if (kind === "rename") return [`rename ${id}`, panel.rename?.(pick(NAMES))];
  const { title, fields = [], buttons = [] } = pick(panel.sections);
  const control = pick([...fields, ...buttons]);
  return [
    `${id}, ${title}, ${control.label}`,
    "enter" in control ? control.enter(textFor(control, pick)) : (control.remove ?? control),
  ];
}

test.each([
  ["start/web-shop.yaml", 1],
  ["start/card-payments.yaml", 2],
  ["standby-region.yaml", 3],
  ["bad-release-cells.yaml", 4],
  ["night.yaml", 5],
])(`%s is valid after each of ${EDITS} random edits, and Undo restores each text`, (name, seed) => {
  const pick = picker(seed);
  let draft = valid(fromGallery(name));
  let state = EditorState.create({ doc: draft.text, extensions: history() });
  const texts: string[] = [];
  const refused: string[] = [];
  while (texts.length < EDITS && refused.length < EDITS) {
    try {
      const [what, action] = randomAction(draft, pick);
      if (action?.edit === undefined) continue;
      const outcome = draft.after(action.edit, action);
      if ("refusal" in outcome) throw new InputError(`${what}: ${outcome.refusal}`);
      if (outcome.draft.text === draft.text) continue;
      texts.push(draft.text);
      state = state.update(replacement(draft.text, outcome.draft.text)).state;
      draft = valid(outcome.draft);
      expect(state.doc.toString()).toBe(draft.text);
      if (action.opens !== undefined) expect(panelOf(draft, action.opens), what).toBeDefined();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      refused.push(error.message);
    }
  }
  expect(refused.length, refused.join("\n")).toBeLessThan(EDITS / 3);
  for (const text of texts.reverse()) {
    undo({
      state,
      dispatch: (transaction) => {
        state = transaction.state;
      },
    });
    expect(state.doc.toString()).toBe(text);
  }
});
