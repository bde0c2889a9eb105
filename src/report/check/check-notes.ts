import { groups, sort } from "d3-array";
import { html, type Markup, withCode } from "../markup.ts";
import { counted, listText, withNbsp } from "../words.ts";
import { namedRow } from "./missed-budgets.ts";

/** The id of the section at the foot of the page. */
export const NOTES_ID = "notes";

/** The kinds of note that qualify a verdict. The line below the headline counts them. */
const CAVEAT_KINDS = ["Warning", "Assumption"] as const;
const KINDS = [...CAVEAT_KINDS, "Runs", "Charts"] as const;
/** Maximum number of budgets or scenarios that a note names. */
const SUBJECTS_MAX = 10;

/** A sentence for the foot of the page. */
export interface CheckNote {
  readonly kind: (typeof KINDS)[number];
  readonly text: string;
  /** The budget or scenario that the note is about. Absent if the page has no other. */
  readonly subject?: string | undefined;
}

/** "See 1 warning and 2 assumptions below.", with a link; null if there are none. */
export function caveatsLink(notes: readonly CheckNote[]): Markup | null {
  const counts = CAVEAT_KINDS.flatMap((kind) => {
    const texts = new Set(notes.filter((note) => note.kind === kind).map(({ text }) => text));
    return texts.size === 0 ? [] : counted(texts.size, kind.toLowerCase());
  });
  return counts.length === 0 ? null : html` See <a href="#${NOTES_ID}">${listText(counts)}</a> below.`;
}

/** A row for each kind. Each text stands once, with all the budgets and scenarios that it is about. */
export function noteRows(notes: readonly CheckNote[]): Markup {
  const rows = groups(
    sort(notes, ({ kind }) => KINDS.indexOf(kind)),
    ({ kind }) => kind,
    ({ text }) => text,
  ).map(([kind, texts]) => namedRow(kind, html`${texts.map(([text, uses]) => paragraphOf(text, uses))}`));
  return html`${rows}`;
}

function paragraphOf(text: string, uses: readonly CheckNote[]): Markup {
  const subjects = uses.flatMap(({ subject }) => subject ?? []);
  const scope = subjects.length > 0 && html`<b><bdi>${listText(subjects, SUBJECTS_MAX)}</bdi></b><br>`;
  return html`<p>${scope}<bdi>${withCode(withNbsp(text))}</bdi></p>`;
}
