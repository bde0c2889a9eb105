// Side services whose samples get their rate from the traffic, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { errors, expectAlike, type Metric, meanOf, twinsAt } from "./scaled-twins.ts";

/** The cores of `side` are 80 % busy. At 1/24, it has five simulated calls a second, which chance selects. */
const SYSTEM = `version: 1
name: side service
defaults: neutral
run: {to: 60s}
client: {retries: 0}
access: {servers: 20}
traffic: {page: {background: [{rate: 600/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 400, threads: none, does: [{part: check, share: 20%, does: [call: side]}]}
  side: {servers: 2, cores: 2, threads: 10, queue: 20, does: [logic: {exponential: 26.7ms}]}
budgets: [{id: busy, figure: utilisation, of: services, parts: [side], max: 99%}]
`;
const K = 24;

const utilisation: Metric = ({ goals }) => goals?.[0]?.value;

test("Chance neither overloads a busy side service, nor raises the load that its autoscaler would read.", async () => {
  const twins = await twinsAt(K, SYSTEM);
  expectAlike(twins, errors, 1, 0.002);
  expectAlike(twins, utilisation, 1, 0.06);
});

test("Chance does not decide how equal shards of a side service divide their load.", async () => {
  const twins = await twinsAt(K / 2, SYSTEM, [
    "services.side={shards: 3, servers: 3, cores: 2, threads: 50, does: [logic: 30ms]}",
  ]);
  expectAlike(twins, utilisation, 1, 0.06);
});

test("A spike of the traffic overloads a side service as it does the real one.", async () => {
  const twins = await twinsAt(K / 2, SYSTEM, [
    "traffic.page.background=[{rate: 500/s}, {from: 20s, to: 40s, rate: 1000/s}]",
  ]);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(0.04);
  expectAlike(twins, errors, 1.25);
});

test("The retries of clients add to the load of a side service.", async () => {
  const twins = await twinsAt(K, SYSTEM, [
    "client={retries: 3, retryPause: 200ms}",
    "services.web.does=[{part: check, share: 15%, does: [call: side]}, call: bank]",
    "partners.bank={serviceTime: 1ms}",
    "faults=[{kind: grayPartner, partner: bank, failures: 15%, at: 1s}]",
  ]);
  expect(meanOf(twins.real, utilisation)).toBeGreaterThan(0.68);
  expectAlike(twins, utilisation, 1, 0.06);
});

test("A retry adds no load if its first attempt has failed before it reached the side service.", async () => {
  const twins = await twinsAt(K, SYSTEM, [
    "client={retries: 3, retryPause: 200ms}",
    "services.web.does=[call: bank, {part: check, share: 15%, does: [call: side]}]",
    "partners.bank={serviceTime: 1ms}",
    "faults=[{kind: grayPartner, partner: bank, failures: 15%, at: 1s}]",
  ]);
  expectAlike(twins, utilisation, 1, 0.06);
});
