import { expect, test } from "vitest";
import { canReach } from "../../src/scenario/reasoning/failures/fault-reach.ts";
import { load } from "./small.ts";

/** Four request types that share nothing, each with a fault and a budget of its name. */
const APART = `version: 1
name: apart
defaults: neutral
run: {from: 2027-03-01 10:00, to: 1min}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic:
  pay: {background: [{rate: 1/s}]}
  report: {background: [{rate: 1/s}]}
  view: {background: [{rate: 1/s}]}
  mail: {background: [{rate: 1/s}]}
requests:
  pay: {does: [call: psp]}
  report: {does: [call: db/report]}
  view: {does: [call: viewer]}
  mail: {does: [publish: mails]}
services: {viewer: {servers: 2, threads: 9, does: [logic: 5ms]}}
databases: {db: {primary: b, replicas: [{in: a}], reads: {report: [logic: 5ms]}}}
partners: {psp: {serviceTime: 100ms}}
queues: {mails: {in: [a], consumers: 4, serviceTime: 50ms}}
faults:
  - {kind: grayPartner, name: psp, partner: psp, failures: 50%, at: 30s}
  - {kind: loseServers, name: db, service: db, at: 30s}
  - {kind: grayService, name: viewer, service: viewer, frozen: true, at: 30s}
  - {kind: stopConsumers, name: consumers, queue: mails, at: 30s}
  - {kind: loseIdc, name: place, idc: b, at: 40s}
budgets:
  - {id: pay, figure: availability, steps: [pay], min: 90%}
  - {id: view, figure: latency, step: view, max: 1s}
  - {id: mail, figure: availability, steps: [mail], min: 90%}
  - {id: age, figure: queueAge, queue: mails, max: 10s}
  - {id: lag, figure: lag, of: db, max: 10s}
  - {id: busy, figure: utilisation, of: services, max: 90%}
`;

test.each([
  ["pay", "only its own components and places", [], "psp place"],
  ["view", "only its own components and places", [], "viewer place"],
  ["age", "the consumers of its queue", [], "consumers place"],
  ["lag", "its database", [], "db place"],
  ["mail", "no consumers of an endless queue", [], "place"],
  ["mail", "the consumers of a queue that can be full", ["queues.mails.depthMax=10"], "consumers place"],
  ["age", "the callee of its consumers", ["queues.mails.calls=psp"], "psp consumers place"],
  ["pay", "consumers that share its callee", ["queues.mails.calls=psp"], "psp consumers place"],
  ["view", "a neighbour's callee", ["requests.pay.does=[call: viewer, call: psp]"], "psp viewer place"],
  [
    "view",
    "what health checks need",
    ["services.viewer.health={every: 1s, needs: db/report}"],
    "db viewer place",
  ],
  ["busy", "all, without a named component", [], "psp db viewer consumers place"],
])("The faults that can reach the budget %s are those of %s.", (id, _, overrides, faults) => {
  const scenario = load(APART, overrides);
  const reaching = scenario.budgets
    .filter((budget) => budget.id === id)
    .flatMap((budget) => scenario.faults.filter(canReach(budget, scenario)));
  expect(reaching.map(({ name }) => name).join(" ")).toBe(faults);
});

const NETWORKS = [
  "regions=[{id: eu, users: 50%, campuses: [a, b]}, {id: us, users: 50%, campuses: [c, d]}]",
  "lines=[{id: sea, between: [eu, us], bandwidth: 1Gbps, delay: 40ms}]",
  "carriers.entries=[{id: red, wifi: 100%, cellular: 100%}]",
  "faults=[{kind: cutLine, line: sea, at: 9s}, {kind: loseEntry, region: eu, carrier: red, at: 9s}]",
];

test.each([
  ["pay", [], ["cutLine", "loseEntry"]],
  ["lag", [], ["cutLine"]],
  ["age", [], ["cutLine"]],
  ["age", ["queues.mails.in=null"], []],
])("A network's fault reaches the budget %s only if its data may use that network: %j", (id, set, kinds) => {
  const scenario = load(APART, [...NETWORKS, ...set]);
  const reaching = scenario.budgets
    .filter((budget) => budget.id === id)
    .flatMap((budget) => scenario.faults.filter(canReach(budget, scenario, { isAllCoupled: true })));
  expect(reaching.map(({ kind }) => kind)).toEqual(kinds);
});
