import { expect, test } from "vitest";
import { keysText } from "../../src/scenario/reference/keys.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const shop = (terms: string) => `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: 1/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {does: [call: stock], calls: {stock: {${terms}}}}, stock: {does: [wait: 5ms]}}
`;

test.each([
  ["grpc: true", "calls that stick to one connection"],
  ["whenFull: dropOldest", "drops its oldest"],
  ["connectTime: 5ms", "the time for a new connection"],
])(
  "A message says that hongbao does not simulate this, and names the nearest that it does: %s.",
  (terms, why) => {
    expect(() => scenarioOf(shop(terms))).toThrow(
      new RegExp(`${why}.* not simulated.*The closest substitute is`),
    );
  },
);

test("A message names the key for a second call in place of a failed one.", () => {
  expect(() => scenarioOf(shop("fallback: copy"))).toThrow(/whenFailed: \{call: NAME\}/);
});

test("The search for keys says it, too, if a word stands for something that is not simulated.", () => {
  expect(keysText("handshake")).toMatchObject({ lines: [], why: expect.stringContaining("not simulated") });
  expect(keysText("fallback").lines.join(" ")).toMatch(/To fall back .* `whenFailed.*readFallback/);
  expect(keysText("applyRate").lines.join(" ")).not.toContain("not simulated");
});
