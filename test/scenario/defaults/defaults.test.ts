import { expect, test } from "vitest";
import { queuesByName } from "../../../src/scenario/parts/queues.ts";
import { assumptionsOf } from "../../../src/scenario/reasoning/parameters/assumptions.ts";
import { load, messages, problems } from "../small.ts";

const OWN = `version: 1
name: own
defaults: neutral
`;
const THREE = `regions:
  - {id: fra, users: 40%, campuses: [fra-1, fra-2]}
  - {id: nyc, users: 40%, campuses: [nyc-1, nyc-2]}
  - {id: sin, users: 20%, campuses: [sin-1]}
`;
const GALA = `version: 1
name: gala
traffic: {shake: {}}
`;

test("neutral defaults have one region, two carriers, no 2G, no rungs and the scale 1/1", () => {
  const { regions, carriers, ladder, run, packets } = load(OWN);
  expect(regions).toHaveLength(1);
  expect(carriers.entries.map(({ id }) => id)).toEqual(["fixed", "mobile"]);
  expect(carriers.mix).toEqual({ wifi: 0.6, "4g": 0.4, "3g": 0, "2g": 0 });
  expect([ladder.rungs, run.scale, packets.release.rate]).toEqual([[], 1, 0]);
});

test("a file's values override neutral defaults, and its lists replace default lists", () => {
  const { regions, carriers } = load(`${OWN}${THREE}carriers: {mix: {wifi: 50%, 4g: 50%}}\n`);
  expect(regions.map(({ id }) => id)).toEqual(["fra", "nyc", "sin"]);
  expect(carriers.mix).toEqual({ wifi: 0.5, "4g": 0.5, "3g": 0, "2g": 0 });
  expect(load(GALA, ["defaults=neutral"]).carriers.entries).toHaveLength(2);
  expect(load(`${GALA}defaults: neutral\n`, ["defaults=gala"]).carriers.entries).toHaveLength(3);
});

test("only values that the file sets are marked as yours with neutral defaults", () => {
  const changed = assumptionsOf(load(`${OWN}access: {servers: 40}\n`));
  expect(changed.filter(({ mark }) => mark === "yours").map(({ path }) => path)).toEqual(["access.servers"]);
  expect(changed.find(({ path }) => path === "carriers.mix.4g")?.source).toMatch(/defaults: neutral/);
});

test.each([GALA, OWN])("regions of one's own need neither lines nor routes", (text) => {
  const { lines, routes } = load(`${text}${THREE}`);
  expect(lines.map(({ id }) => id)).toContain("fra-sin-backup");
  expect(routes).toMatchObject([
    { id: "fra-nyc", lines: ["fra-nyc-main", "fra-nyc-backup"], via: ["sin"] },
    { id: "fra-sin", via: ["nyc"] },
    { id: "nyc-sin", via: ["fra"] },
  ]);
});

test("omitted routes use the lines between two regions in the order written", () => {
  const lines = `lines:
  - {id: slow, between: [fra, nyc], bandwidth: 1Gbps, delay: 60ms}
  - {id: fast, between: [nyc, fra], bandwidth: 10Gbps, delay: 40ms}
  - {id: asia, between: [fra, sin], bandwidth: 10Gbps, delay: 80ms}
`;
  const [missing] = messages(`${OWN}${THREE}${lines}`);
  expect(missing).toMatch(/^f\.yaml:9:3: lines: found none, expected a line between nyc and sin/);
  const pacific = "  - {id: pacific, between: [nyc, sin], bandwidth: 10Gbps, delay: 110ms}\n";
  expect(load(`${OWN}${THREE}${lines}${pacific}`).routes).toMatchObject([
    { between: ["fra", "nyc"], lines: ["slow", "fast"], via: ["sin"] },
    { between: ["fra", "sin"], lines: ["asia"], via: ["nyc"] },
    { between: ["nyc", "sin"], lines: ["pacific"], via: ["fra"] },
  ]);
});

test("the gala's lines keep its route, in any order", () => {
  const lines = `lines:
  - {id: sz-sh-backup, between: [sz, sh], bandwidth: 1Gbps, delay: 19ms}
  - {id: sz-sh-main, between: [sz, sh], bandwidth: 1Gbps, delay: 15ms}
`;
  expect(load(`${GALA}${lines}`).routes).toMatchObject([{ lines: ["sz-sh-main", "sz-sh-backup"] }]);
  expect(load(GALA).defaults).toBeUndefined();
});

test("a message is late by the age that its queue's goal allows, unless the file says when it is late", () => {
  const lagWith = (budgets: string, ...set: string[]) => {
    const { queues } = load(
      `${OWN}requests: {join: {does: [publish: mails]}}\nqueues: {mails: {consumers: 2}}\nbudgets: [${budgets}]\n`,
      set,
    );
    return queuesByName(queues).get("mails")?.allowedLag;
  };
  const age = (max: string) => `{id: in-${max}, figure: queueAge, queue: mails, max: ${max}}`;
  expect(lagWith(`${age("2min")}, ${age("1min")}`)).toBe(60_000);
  expect(lagWith(age("1min"), "budgets.in-1min.max=30s")).toBe(30_000);
  expect(lagWith(age("1min"), "queues.mails.allowedLag=10s")).toBe(10_000);
  expect(lagWith(age("1s"))).toBe(5000);
  expect(lagWith(`${age("1min")}, {id: few, figure: lateRecords, of: mails, max: 1%}`)).toBe(5000);
});

const regionsOf = (...ids: string[]) =>
  `[${ids.map((id, i) => `{id: ${id}, users: ${i === 0 ? 100 : 0}%, campuses: [${id}-1]}`).join(", ")}]`;

test.each([
  [["eu"], ["eu", "us"]],
  [
    ["eu", "us"],
    ["eu", "us", "asia"],
  ],
  [["eu", "us"], ["eu"]],
])("a file with the regions %j gets the lines and routes of the regions %j from --set", (written, set) => {
  expect(load(`${OWN}regions: ${regionsOf(...written)}\n`, [`regions=${regionsOf(...set)}`])).toEqual(
    load(`${OWN}regions: ${regionsOf(...set)}\n`),
  );
});

test("--set changes or removes a default line, and the default route follows", () => {
  const set = ["lines.eu-us-main.delay=40ms", "lines.eu-us-backup=null"];
  expect(load(`${OWN}regions: ${regionsOf("eu", "us")}\n`, set)).toMatchObject({
    lines: [{ id: "eu-us-main", delay: 40 }],
    routes: [{ lines: ["eu-us-main"] }],
  });
});

test("too many regions are refused before the lines between all their pairs are built", () => {
  const many = regionsOf(...Array.from({ length: 1200 }, (_, i) => `r${i}`));
  expect(problems(`${OWN}regions: ${many}\n`)).toMatchObject([{ path: "regions", found: "2400 of them" }]);
});
