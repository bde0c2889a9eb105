// Systems in which the few simulated calls would mislead a sample, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { errors, expectAlike, meanMs, meanOf, twinsAt } from "./scaled-twins.ts";

const SYSTEM = `version: 1
name: counts
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {page: {background: [{rate: 1000/s}]}}
requests: {page: {does: [call: web]}}
`;

test.each([
  ["all servers", "80%", 0.4],
  ["no server", "0.1%", 0],
])("A run ends if health checks take out %s behind a random balancer.", async (_, failures, errorsMin) => {
  const twins = await twinsAt(20, SYSTEM, [
    "services.web={servers: 6, threads: 60, cores: 2, choose: random, does: [logic: {exponential: 3ms}], health: {every: 1s, failures: 1, whenMore: askNone}}",
    `faults=[{kind: grayService, service: web, failures: ${failures}, at: 2s, for: 16s}]`,
  ]);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(errorsMin);
  expectAlike(twins, errors, 1.2, 0.005);
});

test.each([
  ["too small", 3, 0.01],
  ["large enough", 6, 0],
])("Calls of a calm service hold a pool that is %s as long as the real ones.", async (_, pool, errorsMin) => {
  const twins = await twinsAt(9, SYSTEM, [
    "traffic.page.background.0.rate=1800/s",
    `services.web={servers: 18, cores: 4, threads: 200, does: [logic: 2ms, call: api], calls: {api: {timeout: 1s, pool: ${pool}, whenFull: wait, poolTimeout: 200ms}}}`,
    "services.api={servers: 36, cores: 3, threads: 50, does: [logic: {exponential: 29.5ms}]}",
  ]);
  expect(meanOf(twins.real, errors)).toBeGreaterThanOrEqual(errorsMin);
  // At a load of 100 %, chance in the copied times adds errors, but must not hide any.
  expect(meanOf(twins.scaled, errors)).toBeGreaterThanOrEqual(meanOf(twins.real, errors) / 1.25);
  expectAlike(twins, errors, 2);
});

test("The steps of a calm service take their real mean time.", async () => {
  const twins = await twinsAt(9, SYSTEM, [
    "run.to=1min",
    "services.web={servers: 20, cores: 3, threads: 50, does: [logic: {exponential: 29.5ms}]}",
  ]);
  expectAlike(twins, meanMs, 1.025);
});

test.each([
  ["3%", 0.005],
  ["0.5%", 0],
])("The loss of %s of a small cache adds its real share of calls.", async (share, errorsMin) => {
  const twins = await twinsAt(20, SYSTEM, [
    "services.web={servers: 4, cores: 4, threads: 50, does: [logic: 1ms, call: bank], calls: {bank: {cache: {hit: 100%, entries: 200}}}}",
    "partners.bank={serviceTime: 5ms}",
    "run.to=2min",
    `faults=[{kind: loseCallCache, service: web, share: ${share}, at: 1s}, {kind: grayPartner, partner: bank, failures: 100%, at: 1s}]`,
  ]);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(errorsMin);
  expectAlike(twins, errors, 1.3);
});

const IN_A_ROW =
  "services.web={servers: 4, cores: 4, threads: 200, does: [logic: 1ms, {call: api, times: 20}]}";
const NESTED = [
  "services.web={servers: 4, cores: 4, threads: 200, does: [logic: 1ms, {call: mid, times: 5}]}",
  "services.mid={servers: 4, cores: 4, threads: 200, does: [{call: api, times: 4}]}",
];

test.each([
  ["to a busy service", 20, 200, [IN_A_ROW], 1.5],
  ["through another service", 20, 200, NESTED, 1.5],
  ["to a service with headroom", 14, 140, [IN_A_ROW], 1.1],
])("Calls in a row %s are no burst.", async (_, k, rps, callers, factor) => {
  const twins = await twinsAt(k, SYSTEM, [
    "run.to=1min",
    `traffic.page.background.0.rate=${rps}/s`,
    ...callers,
    "services.api={servers: 1, cores: 4, threads: 200, does: [logic: {exponential: 0.88ms}]}",
  ]);
  expectAlike(twins, meanMs, factor);
  expectAlike(twins, errors, 1);
});

test.each([
  ["all of", "100%", 0.4],
  ["a tenth of", "10%", 0],
])("A service and its caller have the real errors after %s a cache is lost.", async (_, share, errorsMin) => {
  const twins = await twinsAt(20, SYSTEM, [
    "traffic.page.background.0.rate=2000/s",
    "services.web={servers: 4, cores: 4, threads: 50, queue: 20, does: [logic: 1ms, call: api], calls: {api: {cache: {hit: 95%, entries: 2000}}}}",
    "services.api={servers: 2, cores: 2, threads: 50, queue: 50, does: [logic: 5ms]}",
    `faults=[{kind: loseCallCache, service: web, share: ${share}, at: 5s}]`,
  ]);
  expect(meanOf(twins.real, errors)).toBeGreaterThanOrEqual(errorsMin);
  expectAlike(twins, errors, 1.1);
});
