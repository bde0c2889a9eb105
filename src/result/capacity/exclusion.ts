import { z } from "zod";

/** Why a search does not accept a value that may meet all budgets. */
const exclusionSchema = z.strictObject({
  /** queue: a backlog keeps growing. gate: the file's failure gate does not pass. */
  cause: z.enum(["queue", "gate"]),
  /** The growing queues, or the failures and budgets that do not pass the gate. */
  names: z.array(z.string()),
  /** Set if the gate has no verdict, rather than failing. */
  isUndecided: z.literal(true).optional(),
});

export type Exclusion = z.infer<typeof exclusionSchema>;

/** The excluded values of a search, each with its index in `tested.points`. Absent if there are none. */
export const excludedSchema = z.array(exclusionSchema.extend({ point: z.number() })).optional();

export type Excluded = z.infer<typeof excludedSchema>;

export const exclusionAtPoint = (
  { excluded }: { readonly excluded?: Excluded },
  index: number,
): Exclusion | undefined => excluded?.find(({ point }) => point === index);

/** Whether a search accepts no value, but some value may pass its gate after all. */
export const isGateUndecided = ({
  status,
  excluded = [],
}: {
  readonly status: string;
  readonly excluded?: Excluded;
}): boolean => status === "none holds" && excluded.some(({ isUndecided }) => isUndecided);
