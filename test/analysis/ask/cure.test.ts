import { expect, test } from "vitest";
import { type Cures, cure } from "../../../src/analysis/fixes/find-fixes.ts";
import { clusterServers } from "../../../src/scenario/places/campus-weights.ts";
import { numberParametersOf } from "../../../src/scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { asked, columnsOf } from "./asked.ts";
import { type MadeUp, madeUpTrials } from "./made-up.ts";

const NIGHT = `
traffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1M/s}]}, send: {}}
access: {servers: 600}
budgets:
  - {id: core, figure: availability, min: 99%}
  - {id: packets, figure: availability, steps: packets, min: 99%}
`;

/** Parts that were full, by family and metric. */
function fullOf(...parts: readonly (readonly [family: string, metric: string])[]) {
  const { series } = sampleResult();
  const full = parts.map(([family, metric]) => {
    const names = family === "carriers" ? ["sz/telecom", "sz/unicom", "sz/mobile"] : ["one"];
    return [family, Object.fromEntries(names.map((name) => [name, { [metric]: [1] }]))] as const;
  });
  return sampleResult({ series: { ...series, parts: Object.fromEntries(full) } });
}

const serversIn = (scenario: Scenario) => clusterServers(scenario).reduce((sum, count) => sum + count, 0);

/** Nearly everything is answered by who has enough of all that it takes. */
const answeredBy = (...enough: boolean[]) => (enough.every(Boolean) ? 0.999 : 0.9);

const keysOf = ({ cures }: Cures) => cures.map(({ change }) => change.sizes?.map(({ key }) => key));

async function cured(options: Omit<MadeUp, "text">, more = "") {
  const { trials, scenario } = madeUpTrials({ text: `${NIGHT}${more}`, ...options });
  return { found: await cure(trials, scenario), text: await asked("cure", { trials, scenario }) };
}

test("The cure is the smallest sufficient number of a saturated part, and its command sets that number.", async () => {
  const { found, text } = await cured({
    result: fullOf(["clusters", "utilisation"]),
    answered: (scenario) => ({ core: answeredBy(serversIn(scenario) >= 800), packets: 1 }),
  });
  const [first] = found.cures;
  const [, servers = ""] = /^access\.servers=(\d+)$/.exec(first?.cure.set.join() ?? "") ?? [];
  expect(Number(servers)).toBeGreaterThanOrEqual(800);
  expect(Number(servers)).toBeLessThan(1.06 * 800);
  expect(columnsOf(text, "remedy")).toEqual([[`access.servers=${servers}`]]);
});

test("The data of a cure has the number of servers that it sets, also if they stand in several regions.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: NIGHT.replace("servers: 600", "servers: {sz: 9, sh: 9}"),
    result: fullOf(["clusters", "utilisation"]),
    answered: (one) => ({ core: answeredBy(serversIn(one) >= 19), packets: 1 }),
  });
  const [first] = (await asked("cure", { trials, scenario })).cures ?? [];
  const to = serversIn(trials.scenarioAt(first?.set ?? []) as Scenario);
  expect(first?.more).toEqual([{ key: "access.servers", from: 18, to }]);
});

test("If only two changes together meet a goal, the cure has both.", async () => {
  const { found } = await cured({
    result: fullOf(["clusters", "utilisation"], ["carriers", "upUtilisation"]),
    answered: (scenario) => ({
      core: answeredBy(serversIn(scenario) >= 800, scenario.carriers.uplink.bandwidth >= 20e9),
      packets: 1,
    }),
  });
  expect(keysOf(found)).toEqual([["carriers.uplink.bandwidth", "access.servers"]]);
});

test("The cheapest cure comes first, and the answer names the goals that no cure meets.", async () => {
  const options: Omit<MadeUp, "text"> = {
    result: fullOf(["sets", "logicUtilisation"]),
    answered: (scenario) => ({
      core: answeredBy(scenario.sets.count >= 60 || scenario.sets.logic.servers >= 56),
      packets: 0.5,
    }),
  };
  const plain = await cured(options);
  expect(keysOf(plain.found)).toEqual([["sets.count"]]);
  expect(plain.found.left).toEqual(["packets"]);
  expect(plain.text.search?.tried?.[0]).toMatchObject({ set: ["sets.logic.servers=84"], meets: ["core"] });
  const priced = await cured(options, "costs: {set: 900k EUR/month, logicServer: 1 EUR/month}\n");
  expect(keysOf(priced.found)).toEqual([["sets.logic.servers"]]);
  expect(priced.text.cures?.[0]?.cost).toBeGreaterThanOrEqual(28 * 48);
  expect(priced.found.cures[0]?.others).toMatchObject([{ sizes: [{ key: "sets.count" }] }]);
});

test("A cure that helps only at the scenario's own scale is found, too.", async () => {
  const { found } = await cured({
    result: fullOf(["clusters", "utilisation"]),
    answered: (scenario, _, k) => ({
      core: answeredBy(k === 1000 && serversIn(scenario) >= 800),
      packets: 1,
    }),
  });
  expect(keysOf(found)).toEqual([["access.servers"]]);
  expect(found.left).toEqual([]);
});

test("If the runs are used up, the answer has the best cure so far, and the kinds of changes that were not tried.", async () => {
  const { text } = await cured({
    runsMax: 9,
    result: fullOf(["clusters", "utilisation"]),
    answered: (scenario) => ({ core: answeredBy(serversIn(scenario) >= 800), packets: 0.5 }),
  });
  expect(text.search).toMatchObject({
    fixes: "limited",
    tried: [{ set: ["access.servers=1.8k"], meets: ["core"] }],
    untried: ["sizes", "values"],
  });
  expect(text.untried).toHaveLength(2);
});

test("If all settings of a kind together do not improve a goal, they are not tried one by one.", async () => {
  const { trials, scenario, scales } = madeUpTrials({
    text: NIGHT,
    answered: () => ({ core: 1, packets: 0.5 }),
  });
  expect((await cure(trials, scenario)).left).toEqual(["packets"]);
  const settings = numberParametersOf(scenario).filter(({ path }) => /timeout|retr/i.test(path));
  expect(scales.length).toBeLessThan(settings.length);
});

test("Of two sizes that help only together, the one that lacks less grows less.", async () => {
  const { found } = await cured({
    result: fullOf(["clusters", "utilisation"], ["carriers", "upUtilisation"]),
    answered: (scenario) => ({
      core: answeredBy(serversIn(scenario) >= 700, scenario.carriers.uplink.bandwidth >= 45e9),
      packets: 1,
    }),
  });
  const servers = found.cures[0]?.cure.more.find(({ what }) => what === "access servers");
  expect(servers?.to).toBeGreaterThanOrEqual(700);
  expect(servers?.to).toBeLessThan(1400);
});

test("A size is advised for one goal, although it leaves another one on its limit.", async () => {
  const { found } = await cured({
    result: fullOf(["clusters", "utilisation"]),
    answered: (scenario, seed) => {
      const isEnough = serversIn(scenario) >= 800;
      return { core: answeredBy(isEnough), packets: answeredBy(isEnough, seed !== 1) };
    },
  });
  expect(found.cures[0]?.cure.goals).toEqual(["core"]);
});
