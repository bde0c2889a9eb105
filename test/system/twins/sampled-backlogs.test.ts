// What a sample must not lose or add when servers are full, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { errors, expectAlike, type Metric, meanOf, twinsAt } from "./scaled-twins.ts";

const system = (rps: number, seconds: number, rest: string) => `version: 1
name: backlogs
defaults: neutral
run: {to: ${seconds}s}
client: {retries: 0}
traffic: {page: {background: [{rate: ${rps}/s}]}}
requests: {page: {does: [call: web]}}
${rest}`;

test.each([
  ["threads", "threads: 2, queue: 0"],
  ["connections", "threads: 100, calls: {bureau: {pool: 2, whenFull: fail}}"],
])("A server with few calls and two %s refuses as many calls as Erlang's formula says.", async (_, keys) => {
  const twins = await twinsAt(
    20,
    system(
      1000,
      30,
      `services: {web: {servers: 160, choose: random, does: [logic: 0.1ms, call: bureau], ${keys}}}
partners: {bureau: {serviceTime: 80ms}}`,
    ),
  );
  // Half a call is open on average.
  expect(meanOf(twins.real, errors)).toBeCloseTo(1 / 13, 2);
  expectAlike(twins, errors, 1.3);
});

test("Frozen servers keep their calls while health checks take them out and put them back.", async () => {
  const twins = await twinsAt(
    20,
    system(
      1500,
      20,
      `services: {web: {servers: 100, cores: 1, threads: 200, health: {every: 2s, failures: 2}, does: [logic: 40ms]}}
faults: [{kind: grayService, service: web, frozen: true, at: 2s, for: 5s}]`,
    ),
    ["requests.page.timeout=1s"],
  );
  expectAlike(twins, errors, 1.15);
});

test("A breaker that opens stops the retries that would fill the caller's threads.", async () => {
  const refused: Metric = ({ services }) => services?.web?.refused;
  const twins = await twinsAt(
    20,
    system(
      1600,
      12,
      `services:
  web:
    {servers: 8, threads: 300, queue: 0, does: [logic: 0.1ms, call: api], calls: {api: {timeout: 1s, retries: 5, breaker: {window: 1s, open: 20s}}}}
  api: {servers: 9, threads: 400, does: [wait: 5ms]}
faults: [{kind: grayService, service: api, silent: 100%, at: 4s}]`,
    ),
  );
  expect(meanOf(twins.real, refused)).toBe(0);
  expectAlike(twins, refused, 1, 200);
});
