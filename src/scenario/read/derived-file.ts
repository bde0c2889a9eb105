// A shared system has a derived file in the place of each use of a measured file. Links and saved pages keep this form for ever.
import { z } from "zod";
import { parseJson } from "../../result/json/parse-json.ts";
import type { DataText } from "../measurements/read-requests.ts";

const FORMAT = "hongbao-derived";

const scalar = z.union([z.string(), z.number()]);
const derivedSchema = z.object({
  /** The key and the list that replace `file`: `measured` for traffic, `empirical` or `histogram` for times. */
  key: z.string(),
  values: z.array(z.union([scalar, z.record(z.string(), scalar)])),
  doubts: z.array(z.string()),
});

export type Derived = z.infer<typeof derivedSchema>;

export const derivedText = (derived: Derived): string => JSON.stringify({ format: FORMAT, ...derived });

export const isDerivedText = (text: string): boolean => text.slice(0, 100).includes(`"${FORMAT}"`);

/** The content of a derived file; undefined for any other file. */
export function derivedIn(source: DataText): Derived | { why: string } | undefined {
  if (!isDerivedText(source.first)) return undefined;
  const text = source.whole();
  const read = typeof text === "string" ? parseJson(text) : {};
  return ("json" in read ? derivedSchema.safeParse(read.json).data : undefined) ?? { why: "it is damaged" };
}
