import type { Edit, EditOptions } from "../draft.ts";

/** When the next fault begins [ms since the start], and how long it lasts [ms]. */
export interface FaultTime {
  readonly atMs: number;
  readonly lengthMs: number;
}

/** What people have chosen of that time. */
export type ChosenTime = { readonly [Key in keyof FaultTime]?: number | undefined };

/** What a control does. Nothing happens if its edit is refused. */
export interface Action extends EditOptions {
  readonly edit?: Edit;
  /** The id of the panel that is open afterwards. */
  readonly opens?: string;
  /** Whether people can type the name in that panel at once. */
  readonly asksName?: boolean;
  /** What people should know about the edit. */
  readonly note?: string | undefined;
  readonly nextFault?: ChosenTime;
}

export interface Button extends Action {
  readonly label: string;
  readonly hint?: string;
  /** A second button beside this one. */
  readonly remove?: Action;
}

export interface Field {
  readonly label: string;
  readonly hint?: string;
  /** For a checkbox "true" or "false". */
  readonly value: string;
  /** What holds while the field is empty. */
  readonly otherwise?: string;
  readonly isCheckbox?: boolean;
  readonly options?: readonly string[];
  /** The values that the buttons beside the field enter. */
  readonly less?: string | undefined;
  readonly more?: string | undefined;
  /** Whether the value is still the one that a new part gets. */
  readonly isGuess?: boolean;
  /** It throws an `InputError` for a text that means nothing. */
  readonly enter: (text: string) => Action;
}

export const checkbox = (label: string, isOn: boolean, turn: (isOn: boolean) => Action): Field => ({
  label,
  value: String(isOn),
  isCheckbox: true,
  enter: (text) => turn(text === "true"),
});

export const removal = (edit: Edit): Action => ({ edit, isRemoval: true });
