import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";
import { sha256Hex } from "../../result/json/sha-256.ts";
import type { Result } from "../../result/result.ts";
import type { AnyScenario } from "../scenario.ts";

/** The scenario as JSON with sorted keys: the same scenario gives the same text, however its file is written. */
export function canonicalScenario(scenario: AnyScenario): string {
  return canonicalJson(scenario as unknown as Json, "scenario");
}

/** SHA-256 of the canonical JSON, in hex. */
export function scenarioHash(scenario: AnyScenario): string {
  return sha256Hex(canonicalScenario(scenario));
}

/** The scenario as a result stores it. */
export function recordOf(scenario: AnyScenario) {
  return {
    name: scenario.name,
    description: scenario.description,
    sha256: scenarioHash(scenario),
    resolved: JSON.parse(JSON.stringify(scenario)) as Record<string, Result["scenario"]["resolved"]>,
  };
}
