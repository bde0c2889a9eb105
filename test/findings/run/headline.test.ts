import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { compareFix, compareRerun } from "../../../src/findings/run/comparison.ts";
import { findingsOf } from "../../../src/findings/run/findings.ts";
import { peopleOf } from "../../../src/result/derived/people-of.ts";
import type { Result } from "../../../src/result/result.ts";
import type { Rerun } from "../../../src/result/schema/reruns.ts";
import { cellText } from "../../../src/result/text/report-table.ts";
import { run } from "../../../src/run/run.ts";
import { evidenceWith } from "../../result/sample-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: Small shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:03"}
traffic: {buy: {background: [{from: "20:00", to: "20:03", rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 10, does: [call: provider, call: bank]}}
partners: {provider: {serviceTime: 100ms}, bank: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: provider, delay: 20s, at: "20:01", for: 1min}
  - {kind: grayPartner, partner: bank, delay: 20s, at: "20:01:10", for: 50s}
`;
const own = run(scenarioOf(SHOP));
const lost = async () => {
  const { offered, answered } = (await own).totals["buy" as "shake"];
  return offered - answered.full - answered.degraded;
};
const without = async (places: readonly number[], share: number, k = 1): Promise<Rerun> => ({
  set: places.map((place) => `faults.${place}.off=true`),
  without: [...places],
  leftOut: [],
  enlarged: [],
  missed: [],
  evidence: evidenceWith(
    {
      waited: {},
      asked: { buy: (await own).totals["buy" as "shake"].offered },
      unanswered: { buy: Math.round(share * (await lost())) },
    },
    k,
  ),
});
const withReruns = async (...reruns: Promise<Rerun>[]): Promise<Result> => ({
  ...(await own),
  reruns: await Promise.all(reruns),
});
const whys = (result: Result) => findingsOf(result, ["why"]);

test("Two faults that are each enough alone are one cause, and neither is called harmless.", async () => {
  const result = await withReruns(without([0], 1), without([1], 1), without([0, 1], 0));
  expect(whys(result)).toMatchObject([{ kind: "cause", faults: [0, 1], isEachEnough: true }]);
  // Without the run that leaves out both, nothing is known of either.
  expect(whys(await withReruns(without([0], 1), without([1], 1)))).toEqual([]);
});

test("A part that was silent for a minute did not “never answer”.", async () => {
  const silent = await run(scenarioOf(SHOP.replace('delay: 20s, at: "20:01"', 'silent: 100%, at: "20:01"')));
  const { lines } = formOf({ ...silent, reruns: [await without([0], 0.1)] });
  expect(lines.map(({ text }) => cellText(text))).toContain("provider stopped responding");
});

test("Runs at a coarser scale are compared with the run's own count.", async () => {
  const coarse = async (set: string[], share: number): Promise<Rerun> => ({
    ...(await without([0], share, 2)),
    set,
    without: set.length === 0 ? [] : [0],
  });
  const result = await withReruns(coarse([], 1.2), coarse(["faults.0.off=true"], 0.6));
  const { before, after } = compareRerun(result, 1) ?? {};
  expect([before?.value, Math.round(after?.value ?? 0)]).toEqual([
    await lost(),
    Math.round((await lost()) / 2),
  ]);
});

test("More slow answers are no harm if they are a smaller share of more answers.", async () => {
  const result = await own;
  const { buy } = result.histograms as Record<string, (typeof result.histograms)["shake"]>;
  if (buy === undefined) throw new Error("no histogram");
  const slow = {
    ...result,
    histograms: { ...result.histograms, buy: { ...buy, client: { ...buy.client, above: 1000 } } },
  };
  const unanswered = { buy: await lost() };
  const worse = (more: number) => {
    const cure = {
      set: ["services.shop.servers=10"],
      goals: [],
      more: [],
      evidence: evidenceWith({
        unanswered,
        asked: { buy: more * result.totals["buy" as "shake"].offered },
        waited: { buy: 2000 },
      }),
    };
    return compareFix({ ...slow, cures: [cure] }, 0)?.worse.length;
  };
  expect([worse(3), worse(1)]).toEqual([0, 1]);
});

const TWO_KINDS = `
version: 1
name: Shop with few payments
defaults: neutral
run: {to: 1min}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 1min, rate: 100/s}]}
  pay: {background: [{from: 0s, to: 1min, rate: 2/s}]}
requests: {browse: {does: [call: web]}, pay: {does: [call: bank]}}
services: {web: {servers: 1, threads: 10, does: [wait: 10ms]}}
partners: {bank: {serviceTime: 100ms}}
faults:
  - {kind: grayService, service: web, failures: 100%, at: 10s, for: 30s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 40s}
`;

test("A fault that harms a rare kind of requests is a cause.", async () => {
  const shop = await run(scenarioOf(TWO_KINDS));
  const { asked, unanswered } = peopleOf(shop);
  const rerun = { without: [1], missed: [], leftOut: [], enlarged: [] };
  const evidence = evidenceWith({ waited: {}, asked, unanswered: { ...unanswered, pay: 0 } });
  const result = {
    ...shop,
    reruns: [{ ...rerun, set: ["faults.1.off=true"], evidence }],
  };
  expect(whys(result)[0]).toMatchObject({ kind: "cause", faults: [1], without: { only: ["pay"] } });
});
