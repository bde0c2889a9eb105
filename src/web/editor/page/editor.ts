import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  redo,
  redoDepth,
  undo,
  undoDepth,
} from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { bracketMatching, syntaxHighlighting } from "@codemirror/language";
import { forceLinting, linter } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState, type Extension, type Text } from "@codemirror/state";
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import type { TextProblem } from "../messages.ts";
import { isPhone } from "./dom.ts";
import { replacement } from "./replacement.ts";

const THEME = EditorView.theme({
  "&": { height: "100%", fontSize: "12.5px", color: "var(--ink)" },
  "&.cm-focused": { outline: "2px solid var(--chosen)", outlineOffset: "-2px" },
  ".cm-gutters": { background: "var(--box)", color: "var(--muted)", borderColor: "var(--grid)" },
  ".cm-activeLine, .cm-activeLineGutter": { background: "var(--line)" },
  ".cm-cursor": { borderColor: "var(--ink)" },
  ".cm-tooltip, .cm-panels": { background: "var(--box)", color: "var(--ink)" },
  ".tok-propertyName": { color: "var(--accent)" },
  ".tok-comment": { color: "var(--muted)", fontStyle: "italic" },
});

/** A text with its history, as the browser keeps it. */
export type SavedText = { readonly doc: string } & Readonly<Record<string, unknown>>;

/** The editor of the file. Its history undoes clicks on the map, too, and ends at the opened text. */
export class FileEditor {
  private readonly view: EditorView;
  private readonly tellChange: (text: string, isTyped?: boolean) => void;
  private problems: readonly TextProblem[] = [];

  constructor(parent: HTMLElement, tellChange: (text: string, isTyped?: boolean) => void) {
    this.tellChange = tellChange;
    // In a shadow root the editor's styles are objects, which the page's policy allows. Elsewhere they would be style elements.
    const root = parent.attachShadow({ mode: "open" });
    this.view = new EditorView({ root, parent: root, extensions: this.extensions(false) });
    // Like a text area, the element has its whole text as a value.
    Object.defineProperty(parent, "value", { get: () => this.text });
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  get canUndo(): boolean {
    return undoDepth(this.view.state) > 0;
  }

  get canRedo(): boolean {
    return redoDepth(this.view.state) > 0;
  }

  get isReadOnly(): boolean {
    return this.view.state.readOnly;
  }

  /** Shows another text, with a new history. */
  open(text: string, isReadOnly = false): void {
    this.view.setState(EditorState.create({ doc: text, extensions: this.extensions(isReadOnly) }));
    this.tellChange(this.text);
  }

  /** Shows a new version of the text, at its first difference, with a new history. */
  restart(text: string): void {
    const { from } = replacement(this.text, text).changes;
    this.open(text);
    this.reveal(from);
  }

  saved(): SavedText {
    return this.view.state.toJSON({ history: historyField });
  }

  restore(saved: SavedText): void {
    const options = { extensions: this.extensions(false) };
    this.view.setState(EditorState.fromJSON(saved, options, { history: historyField }));
    this.tellChange(this.text);
  }

  /** Replaces only what differs, so that the cursor stays. One undo takes back one change. */
  change(text: string): void {
    const old = this.text;
    if (old === text || this.isReadOnly) return;
    const transaction = replacement(old, text);
    this.view.dispatch(transaction);
    this.reveal(transaction.changes.from);
  }

  /** Shows the line of a position. */
  reveal(position: number): void {
    // On a phone the editor is below the map, which must stay in sight.
    if (isPhone()) return;
    const effects = EditorView.scrollIntoView(position, { y: "center" });
    this.view.dispatch({ selection: { anchor: position }, effects });
  }

  showProblems(problems: readonly TextProblem[]): void {
    this.problems = problems;
    forceLinting(this.view);
  }

  undo(): void {
    undo(this.view);
  }

  redo(): void {
    redo(this.view);
  }

  private extensions(isReadOnly: boolean): Extension[] {
    return [
      [lineNumbers(), history(), drawSelection(), bracketMatching()],
      [highlightActiveLine(), highlightActiveLineGutter()],
      keymap.of([...defaultKeymap, ...searchKeymap, ...historyKeymap]),
      yaml(),
      syntaxHighlighting(classHighlighter),
      THEME,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": "The file", tabindex: "0" }),
      EditorState.readOnly.of(isReadOnly),
      linter(({ state }) => this.problems.map((problem) => markOf(state.doc, problem)), { delay: 1e9 }),
      EditorView.updateListener.of(({ docChanged, transactions }) => {
        const isTyped = transactions.some((one) => one.isUserEvent("input") || one.isUserEvent("delete"));
        if (docChanged) this.tellChange(this.text, isTyped);
      }),
    ];
  }
}

function markOf(text: Text, { line = 1, column = 1, message }: TextProblem) {
  const { from, to } = text.line(Math.min(Math.max(1, line), text.lines));
  return { from: Math.min(to, from + column - 1), to, severity: "error" as const, message };
}
