import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { architectureOf } from "../../../src/scenario/by-kind.ts";
import { loadAny, loadScenario } from "../../../src/scenario/load.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { canonicalScenario } from "../../../src/scenario/write/canonical.ts";
import { writtenScenario } from "../../../src/scenario/write/written.ts";
import { ROOT } from "../../house/sources.ts";

const GALLERY = readdirSync(`${ROOT}/scenarios`, { recursive: true, encoding: "utf8" }).flatMap(
  (name): [string, Scenario][] => {
    if (!name.endsWith(".yaml")) return [];
    const loaded = loadAny({ file: `${ROOT}/scenarios/${name}` });
    const night = loaded.ok ? architectureOf(loaded.scenario) : undefined;
    return night === undefined ? [] : [[name, night]];
  },
);

/** It sets one value to what it would be by the gala's defaults. */
const OWN = `
version: 1
name: own defaults
defaults: neutral
regions: [{id: a, users: 50%, campuses: [a1, a2]}, {id: b, users: 50%, campuses: [b1, b2]}]
access: {serviceTime: {exponential: 170us}}
costs: {set: 2.5k EUR/month, bandwidth: 0.05 EUR/Mbps/month}
`;

test.each([...GALLERY, ["neutral defaults", scenarioOf(OWN)] as const])(
  "%s is the same scenario after it was resolved and written again",
  (_, scenario) => {
    const resolved: unknown = JSON.parse(canonicalScenario(scenario));
    expect(scenarioOf(stringify(writtenScenario(resolved)))).toEqual(scenario);
  },
);

function scenarioOf(text: string): Scenario {
  const loaded = loadScenario({ text, name: "written.yaml" });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario;
}
