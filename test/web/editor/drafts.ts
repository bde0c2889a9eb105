import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect } from "vitest";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { allFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { Draft, type ValidDraft } from "../../../src/web/editor/page/draft.ts";
import type { Panel } from "../../../src/web/editor/page/panel/panel.ts";
import { panelOf } from "../../../src/web/editor/page/panel/panels.ts";
import { ROOT } from "../../house/sources.ts";

export const SHOP = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}
traffic:
  browse: {background: [{from: "20:00", to: "20:05", rate: 200/s}]}
  buy: {background: [{from: "20:00", to: "20:05", rate: 20/s}]}   # orders
requests:
  browse: {does: [call: shop]}
  buy: {does: [call: shop]}
services:
  shop: {servers: 4, cores: 2, threads: 25, does: [logic: 10ms]}
budgets:
  - {id: all, figure: availability, steps: [browse, buy], min: 99%}
`;

const FOLDER = join(ROOT, "scenarios");
const TEXTS = new Map(
  readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:yaml|csv|json)$/.test(name))
    .map((name) => [name.replaceAll("\\", "/"), readFileSync(join(FOLDER, name), "utf8")]),
);
export const GALLERY = [...TEXTS.keys()].filter((name) => name.endsWith(".yaml"));

export const fromGallery = (name: string): Draft =>
  new Draft(
    TEXTS.get(name) ?? "",
    Object.fromEntries(
      [...TEXTS].map(([other, text]) => [relative(dirname(name), other).replaceAll("\\", "/"), text]),
    ),
  );

export const valid = (draft: Draft): ValidDraft =>
  draft.isValid() ? draft : expect.fail(draft.problems.map(formatProblem).join("\n"));

/** The ids of all panels of a draft. */
export const panelIds = ({ system, scenario }: ValidDraft): string[] => [
  ...new Set([
    "system",
    "access",
    "budgets",
    ...system.parts.keys(),
    ...system.links.keys(),
    ...allFailures(scenario).map(({ owner }) => owner),
    ...scenario.budgets.map(({ id }) => `budgets/${id}`),
    ...scenario.faults.map((_, i) => `faults/${i}`),
  ]),
];

export const panelIn = (draft: ValidDraft, id: string): Panel =>
  panelOf(draft, id) ?? expect.fail(`${id} has no panel`);
