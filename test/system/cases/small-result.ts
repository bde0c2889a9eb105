import type { Result } from "../../../src/result/result.ts";
import { explained, readerOf } from "./ask.ts";

/** The result of a small system, by default without any search. */
export const resultOf = (
  text: string,
  period = "to: 60s, drain: 10s",
  search: Parameters<typeof explained>[1] = "none",
): Promise<Result> =>
  explained(
    readerOf(
      `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-01-01 12:00, ${period}, scale: 1/1}\n${text}`,
    ),
    search,
  );
