import { expect, test } from "vitest";
import { findingsOf } from "../../../src/answer/findings/findings.ts";
import { why } from "../../../src/report/first/why.ts";
import { viewOf } from "../../../src/report/view.ts";
import { steady } from "../../ask/small-system.ts";
import { resultOf } from "../../cases/small-result.ts";

test("All rows of causes count the unanswered requests, also the row of a cause of degraded answers.", async () => {
  const result = await resultOf(
    `client: {retries: 0}
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: api]}}
services: {api: {threads: 30, does: [call: bank, call: flags], calls: {flags: {timeout: 200ms, whenFailed: goOn}}}}
partners: {bank: {serviceTime: 30ms}, flags: {serviceTime: 30ms}}
faults:
  - {kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 5s}
  - {kind: grayPartner, partner: flags, delay: 1s, at: 20s, for: 30s}
budgets: [{id: up, figure: availability, min: 99%}, {id: full, figure: availability, answers: full, min: 80%}]`,
    undefined,
    "fixes",
  );
  const { text = "" } = why(viewOf(result), [], findingsOf(result, ["why"])) ?? {};
  const [title, own, ...others] = text
    .split("<tr")
    .slice(1)
    .map((row) =>
      row
        .split(/<t[hd]\b[^>]*>/)[2]
        ?.replace(/<[^>]+>/g, "")
        .trim(),
    );
  expect(title).toBe("Requests unanswered");
  expect(others).toEqual(["0", own]);
});
