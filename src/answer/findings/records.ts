import { plainText } from "../../result/message.ts";
import type { Result } from "../../result/result.ts";
import { comparisonOf } from "./finding.ts";
import { findingText } from "./finding-text.ts";
import { findingsOf } from "./findings.ts";

/** The findings as `result.json` holds them: in words, and with the change whose run proves a cause or a remedy. */
export const findingRecords = (result: Result): NonNullable<Result["findings"]> =>
  findingsOf(result).map((finding) => {
    const set = comparisonOf(finding)?.set;
    return {
      ...{ question: finding.question, kind: finding.kind, text: plainText(findingText(result, finding)) },
      ...(set === undefined ? {} : { set: [...set] }),
    };
  });
