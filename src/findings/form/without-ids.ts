import type { Column, Explanation } from "../../result/schema/form.ts";
import type { Form } from "./form.ts";

interface Names {
  readonly kinds: readonly Column["kind"][];
  readonly label: string;
  readonly title: string;
}

const ONLY_ONE: readonly Names[] = [
  { kinds: ["cause", "tooSmall"], label: "Cause", title: "without the cause" },
  { kinds: ["remedy"], label: "Fix", title: "with the fix" },
];

/** An only cause needs no letter, and an only fix no number. */
export function withoutNeedlessIds<Shown extends Explanation & Partial<Form>>(form: Shown): Shown {
  const names = new Map<string | undefined, Names>();
  for (const one of ONLY_ONE) {
    const [only, ...others] = form.columns.filter(({ kind }) => one.kinds.includes(kind));
    if (only !== undefined && others.length === 0) names.set(only.id, one);
  }
  return {
    ...form,
    columns: form.columns.map((column) => ({
      ...column,
      title: names.get(column.id)?.title ?? column.title,
    })),
    lines: form.lines.map((line) => {
      const own = names.get(line.column);
      return own?.kinds.some((kind) => kind === line.kind) ? { ...line, label: own.label } : line;
    }),
    commands: form.commands?.map((command) =>
      names.has(command.column) ? { ...command, label: "Try the fix" } : command,
    ),
  };
}
