import type { AskResult } from "./asked.ts";

export const sentencesAfterHeadline = ({ findings = [] }: Pick<AskResult, "findings">): string[] =>
  findings.slice(1).map(({ text }) => text);
