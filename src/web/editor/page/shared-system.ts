import { z } from "zod";
import type { GivenFiles } from "../messages.ts";

/** A system, and the files that it extends or measures. */
export interface SharedSystem {
  readonly text: string;
  readonly files: GivenFiles;
  /** For a rehearsal: the number of requests that its sender lost. */
  readonly othersLost?: number | undefined;
}

const content = z.union([z.string(), z.object({ base64: z.base64() }), z.object({ why: z.string() })]);
const schema = z.object({
  text: z.string(),
  files: z.record(z.string(), content).default({}),
  othersLost: z.number().optional(),
});

/** Begins no scenario, because none has this key. */
const BEGIN = '{"text":';

/** What links and saved pages hold: the text alone, or with the files that it needs. */
export const sharedText = ({ text, files }: SharedSystem): string =>
  Object.keys(files).length === 0 ? text : JSON.stringify({ text, files });

/** @throws if the text is damaged */
export const sharedSystem = (shared: string): SharedSystem =>
  shared.startsWith(BEGIN) ? schema.parse(JSON.parse(shared)) : { text: shared, files: {} };
