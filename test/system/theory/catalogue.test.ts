import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { exactLabs, readLab } from "./lab-cases.ts";

const FOLDER = new URL("../../../scenarios/lab/", import.meta.url);
const PAGE = readFileSync(new URL("README.md", FOLDER), "utf8").replaceAll(/\s+/g, " ");

test("the page of labs lists exactly the existing labs", () => {
  const files = readdirSync(FOLDER).flatMap((name) => name.match(/^(.*)\.yaml$/)?.[1] ?? []);
  const table = PAGE.slice(PAGE.indexOf("## Cases"), PAGE.indexOf("## How often"));
  const named = [...table.matchAll(/`([a-z0-9-]+)`/g)].map(([, name = ""]) => name);
  expect([...new Set(named)].sort()).toEqual(files.sort());
});

test("the page states how often a correct simulator would fail", () => {
  // Beyond four standard errors of a normal law, whatever the number of replications: the verdict is by Student's t.
  const beyond = 6.334e-5;
  const figures = exactLabs().reduce((sum, lab) => sum + readLab(lab).exact.length, 0);
  const stated =
    /one seed in ([\d,]+), and at least one of the (\d+) values here with one seed in (\d+)/.exec(PAGE) ?? [];
  const [one = 0, all = 0, once = 0] = stated.slice(1).map((digits) => Number(digits.replace(",", "")));
  // A few more labs make no other page.
  for (const ratio of [one * beyond, all / figures, once * (1 - (1 - beyond) ** figures)])
    expect(Math.abs(ratio - 1)).toBeLessThan(0.2);
});
