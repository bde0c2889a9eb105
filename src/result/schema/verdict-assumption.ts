import { z } from "zod";

/** Something that the simulation took for granted, and without which a met budget might be missed. */
const verdictAssumptionSchema = z.strictObject({
  /** The key that states the fact: "databases.db.ackTimeout". */
  key: z.string(),
  /** A clause that follows "assumes that". */
  text: z.string(),
  /** What real systems do instead, and what to write, in whole sentences. */
  advice: z.string(),
  /** Overrides with the key's usual other value, with which a check must pass, too. Absent if there is no such value. */
  usual: z.array(z.string()).optional(),
});

export type VerdictAssumption = z.infer<typeof verdictAssumptionSchema>;

/** The member `assumes`. It is absent if there are no assumptions, and in older documents. */
export const assumesSchema = z.array(verdictAssumptionSchema).optional();

export interface WithAssumptions {
  readonly assumes?: readonly VerdictAssumption[] | undefined;
}

/** The member `assumes` for several runs or budgets together, with the first assumption about each key. */
export function mergedAssumptions(all: readonly WithAssumptions[]): { assumes?: VerdictAssumption[] } {
  const assumes = all
    .flatMap((one) => one.assumes ?? [])
    .filter(({ key }, i, others) => others.findIndex((other) => other.key === key) === i);
  return assumes.length === 0 ? {} : { assumes };
}

export const passAssumptionText = ({ text, advice }: VerdictAssumption): string =>
  `This assumes that ${text}. ${advice}`;

/** The lines that stand beside a verdict of a check. Only a pass depends on assumptions. */
export const assumptionLines = ({
  verdict,
  assumes = [],
}: WithAssumptions & { verdict: string }): string[] =>
  verdict === "pass" ? assumes.map(passAssumptionText) : [];
