import { z } from "zod";
import { isJsonRecord } from "../../../../result/resolved.ts";
import { targetNames } from "../../../../scenario/checks/references.ts";
import { type EditedText, memberOf, type Path } from "../../../../scenario/edit/edited-text.ts";
import { flowText } from "../../../../scenario/edit/flow-text.ts";
import { defaultsOf } from "../../../../scenario/reference/key-defaults.ts";
import { discriminatorOf, leafOf, membersOf, unwrapped } from "../../../../scenario/schema/schema-walk.ts";
import { unitOfNumber } from "../../../../scenario/units/unit.ts";
import { leafText } from "../../../../scenario/write/written.ts";
import { writeList } from "../changes/places.ts";
import type { ValidDraft } from "../draft.ts";
import { clockOf } from "../run-clock.ts";
import type { Field } from "./controls.ts";
import { stepsFrom } from "./steps.ts";
import { typedValue } from "./typed-values.ts";

interface FieldOptions {
  /** The value that a new part gets. The buttons of an empty field begin with it. */
  readonly guess?: unknown;
  /** Shown instead of the file's value. */
  readonly value?: unknown;
  /** For a value that changes other keys, too. */
  readonly write?: (file: EditedText, value: unknown) => void;
}

/** The buttons of a moment move it by this time. */
export const MOMENT_STEP_MS = 10_000;

const textOf = (value: unknown): string =>
  typeof value === "object" ? flowText(value) : String(value ?? "");

/** Sets a key, or removes it if the value is undefined. */
export function writeKey(file: EditedText, draft: ValidDraft, path: Path, value: unknown): void {
  for (const [length, key] of path.entries())
    if (typeof key === "number") writeList(file, draft, path.slice(0, length));
  if (value === undefined) file.remove(path);
  else file.set(path, value);
}

/** The field of a key. Its kind, unit, choices, default and description come from the schema. */
export function fieldAt(draft: ValidDraft, path: Path, label: string, options: FieldOptions = {}): Field {
  const schema = draft.schemaAt(path);
  const leaf = leafOf(schema);
  if (schema === undefined || leaf === undefined) throw new Error(`${path.join(".")} is no key of a value`);
  const {
    guess,
    value: written = draft.file.value(path),
    write = (file, value) => writeKey(file, draft, path, value),
  } = options;
  const resolved = path.reduce<unknown>(memberOf, draft.scenario);
  const clock = clockOf(draft.scenario);
  const atMs = leaf.unit === "moment" && typeof resolved === "number" ? resolved : undefined;
  const preset =
    resolved === undefined
      ? undefined
      : atMs === undefined
        ? leafText(resolved, leaf.unit, 0)
        : clock.text(atMs);
  // Of an exponential distribution people change the mean.
  const mean = memberOf(written ?? preset, "exponential");
  const present = mean ?? written ?? preset;
  const text = textOf(present);
  const stated = defaultsOf(path.map(String), leaf, undefined, false).gala?.replaceAll("`", "") ?? "";
  const field = (read: (text: string) => unknown): Field => ({
    label,
    hint: `${leaf.description} (${path.join(".")})`,
    value: text,
    otherwise: stated,
    isGuess: guess !== undefined && written === guess,
    enter: (typed) => ({ edit: (file) => write(file, read(typed)) }),
  });
  if (leaf.unit === "flag") return { ...field((typed) => typed === "true"), isCheckbox: true };

  const unit = unitOfNumber(leaf.unit);
  const words = leaf.to === undefined ? wordsOf(schema) : targetNames(leaf.to, draft.scenario).names;
  if (unit === undefined && words.length > 0) {
    const none = schema._zod.def.type === "optional" ? [""] : [];
    return { ...field((typed) => typed || undefined), options: [...new Set([...none, ...words, text])] };
  }
  if (leaf.unit === "text") return field((typed) => typed || undefined);

  const like = text || stated;
  const typedField = field((typed) => {
    const value = typedValue(typed, unit, like);
    return mean !== undefined && typeof value === "string" ? { exponential: value } : value;
  });
  if (atMs !== undefined)
    return {
      ...typedField,
      less: clock.text(atMs - MOMENT_STEP_MS),
      more: clock.text(atMs + MOMENT_STEP_MS),
    };
  if (unit === undefined || isJsonRecord(present)) return typedField;
  const { less, more } = stepsFrom(like, unit, textOf(guess ?? unit.example));
  // A field with its own `write` may take values that its key does not, such as no servers in one region.
  const isAllowed = (step: string | undefined) =>
    step !== undefined && (options.write !== undefined || z.safeParse(schema, step).success);
  return {
    ...typedField,
    less: isAllowed(less) ? less : undefined,
    more: isAllowed(more) ? more : undefined,
  };
}

/** The words among which a schema chooses. */
const wordsOf = (schema: z.core.$ZodType): string[] => [...(unwrapped(schema)._zod.values ?? [])].map(String);

/** The fields of some keys of a map. @param labels by key, or by keys with dots between them */
export const fieldsAt = (
  draft: ValidDraft,
  path: Path,
  labels: Readonly<Record<string, string>>,
  guesses?: unknown,
): Field[] =>
  Object.entries(labels).map(([key, label]) =>
    fieldAt(draft, [...path, ...key.split(".")], label, { guess: memberOf(guesses, key) }),
  );

/** The keys of all values below a path, with dots between them: "health.every". Lists are left to the file, and so are new maps that need several keys at once. */
export function keysBelow(draft: ValidDraft, path: Path): string[] {
  const schema = draft.schemaAt(path);
  if (schema === undefined) return [];
  const members = membersOf(schema, (key) => [...path, key].reduce<unknown>(memberOf, draft.scenario)) ?? {};
  const required = Object.values(members).filter((member) => member._zod.optin === undefined);
  if (required.length > 1 && path.reduce<unknown>(memberOf, draft.scenario) === undefined) return [];
  return Object.keys(members).flatMap((key) => {
    const member = draft.schemaAt([...path, key]);
    if (member === undefined || key === "id" || key === discriminatorOf(schema)) return [];
    return leafOf(member) === undefined
      ? keysBelow(draft, [...path, key]).map((below) => `${key}.${below}`)
      : key;
  });
}
