import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";

test.each([
  ["0.00000001", true],
  ["-0.00000001", false],
])("a tiny number is read like any other: %s", (times, ok) => {
  const text = `version: 1
name: Rare calls
defaults: neutral
traffic: {go: {background: [{rate: 1/s}]}}
requests: {go: {does: [call: web]}}
services: {web: {servers: 1, threads: 9, does: [{call: mail, times: ${times}}]}}
partners: {mail: {serviceTime: 5ms}}
`;
  expect(loadScenario({ text, name: "rare.yaml" })).toMatchObject({ ok });
});
