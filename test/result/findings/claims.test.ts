import { expect, test } from "vitest";
import { scenarioOf } from "../../laws/small-night.ts";
import { explained, refuted } from "./claims-of.ts";
import { missedInLongerRun } from "./longer-run.ts";
import { variedSystem } from "./varied-system.ts";

/** `test/study/claims.study.ts` tries more systems, and the gallery. */
const SYSTEMS = 100;
/** The search for remedies takes most of the time, so only some systems have one. */
const CURED = 34;
/** A busy machine may give the tests a tenth of a processor. */
const PATIENCE_MS = 600_000;

test(
  "No sentence about a hundred random systems is refuted by its figures, or by the run behind it.",
  async () => {
    const wrong: string[] = [];
    for (let i = 0; i < SYSTEMS; i++) {
      const text = variedSystem(`claims/${i}`);
      const read = (set: readonly string[]) => scenarioOf(text, set);
      const own = await explained(read, i % CURED === 0);
      for (const claim of [...(await refuted(own, read)), ...(await missedInLongerRun(text, own))])
        wrong.push(`claims/${i}: ${claim}`);
    }
    expect(wrong).toEqual([]);
  },
  PATIENCE_MS,
);

test.each(["w/88", "w/292", "w/412", "w/416", "w/469", "z/12", "ab/107", "ab/312", "ab/343"])(
  "No sentence about the random system %s, which has a rare course, is refuted.",
  async (seed) => {
    const text = variedSystem(seed);
    const read = (set: readonly string[]) => scenarioOf(text, set);
    const own = await explained(read, false);
    expect([...(await refuted(own, read)), ...(await missedInLongerRun(text, own))]).toEqual([]);
  },
  PATIENCE_MS,
);

test(
  "A fix that leaves a queue growing in its only run is not said to probably miss goals that are within their limits.",
  async () => {
    const read = (set: readonly string[]) => scenarioOf(variedSystem("y/320"), set);
    expect(await refuted(await explained(read, true), read)).toEqual([]);
  },
  PATIENCE_MS,
);

const SHOP = `
version: 1
name: a slow provider, and a delay that hardly matters
defaults: neutral
run: {from: 2026-01-01 12:00, to: 40s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 40s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 10, does: [call: provider]}}
partners: {provider: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: provider, delay: 20s, at: 10s, for: 15s}
  - {kind: grayService, service: shop, delay: 1ms, at: 2s, for: 2s}
budgets: [{id: buying, figure: availability, min: 99%}]
`;

test("A wrong sum, a swapped cause, an early recovery, a harmless fault in a cause, and a missing run are found.", async () => {
  const read = (set: readonly string[]) => scenarioOf(SHOP, set);
  const own = await explained(read, true);
  const wrongWith = (change: (finding: { text: string; set?: string[] }) => object) =>
    refuted({ ...own, findings: own.findings.map(change) }, read);
  expect(await wrongWith((finding) => finding)).toEqual([]);
  const more = (digits: string) => String(2 * Number(digits.replace(",", "")));
  const sum = await wrongWith((finding) => ({
    ...finding,
    text: finding.text.replace(/(?<=In the whole run: )[\d,]+/, more),
  }));
  expect(sum).toEqual([expect.stringMatching(/^From .* In the whole run: .*\(\d+ of \d+\)$/)]);
  const swapped = await wrongWith((finding) => ({
    ...finding,
    text: finding.text.replace("Cause: provider", "Cause: shop"),
  }));
  expect(swapped).toEqual([expect.stringMatching(/^Cause: shop .*\(it names another part than /)]);
  const early = await wrongWith((finding) => ({
    ...finding,
    text: finding.text.replace(
      /^\S+(?= (?:Requests are answered again|Nearly all requests are answered))/,
      "12:00:15",
    ),
  }));
  expect(early).toEqual([expect.stringMatching(/^12:00:15 .*\(but: From /)]);
  const both = await wrongWith((finding) => ({
    ...finding,
    text: finding.text.replace(
      /^Cause: provider was slow/,
      "Cause: provider and shop. Each of them does most of the harm by itself",
    ),
    ...(finding.text.startsWith("Cause") && { set: ["faults.0.off=true", "faults.1.off=true"] }),
  }));
  expect(both).toEqual([
    expect.stringMatching(/^Cause: provider and shop\. Each of them does .* is not enough\)$/),
  ]);
  const missing = await wrongWith(({ set: _, ...finding }) => finding);
  expect(missing).toContainEqual(expect.stringMatching(/^Cause: .*\(no run proves it\)$/));
});
