import { expect, test } from "vitest";
import { simulationHash } from "../../src/result/simulation-hash.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { requiredFailures } from "../../src/scenario/reasoning/failures/required.ts";

const load = (...set: string[]) => loadScenario({ file: "scenarios/start/card-payments.yaml" }, { set });

function scenarioOf(...set: string[]) {
  const loaded = load(...set);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario;
}

const required = (gate: string) =>
  requiredFailures(scenarioOf(`failures=${gate}`)).map(
    ({ rule, failure, accepted }) => `${rule} ${failure.id}${accepted ? " accepted" : ""}`,
  );

test("an entry without a mode stands for the total failures, and a slowdown has to be named", () => {
  expect(
    required("{survive: [server/gateway], contain: [partner/*/slow, call/gateway.fraud-check]}"),
  ).toEqual([
    "survive server/gateway/down",
    "survive server/gateway/hangs",
    "contain partner/large-network/slow",
    "contain partner/small-network/slow",
    "contain call/gateway.fraud-check/cut",
  ]);
});

test("a failure gets the stricter of two rules, and an accepted risk is judged even without a rule", () => {
  const risk = (mode: string) => `{failure: server/gateway/${mode}, as: spreads, upTo: 5%, why: rare}`;
  expect(
    required(
      `{contain: [server/gateway], survive: [server/gateway/hangs], accept: [${risk("hangs")}, ${risk("slow")}]}`,
    ),
  ).toEqual([
    "survive server/gateway/hangs accepted",
    "contain server/gateway/down",
    "contain server/gateway/slow accepted",
  ]);
});

test.each([
  ["servers", "server"],
  ["Server/gateway", "server/gateway"],
  ["server/gatewy/down", "server/gateway/down"],
  ["partner/*/hang", "partner/*/hangs"],
  ["server/gateway/down/now", "server/gateway/down"],
  ["line", undefined],
  ["server/", undefined],
])("%s names no failure of the system, and the nearest entry is %s", (entry, suggestion) => {
  expect(load(`failures={survive: [${entry}]}`)).toMatchObject({
    ok: false,
    problems: [{ kind: "bad-reference", suggestion }],
  });
});

test.each(["{}", "{within: 10s}", "{accept: [{failure: server, as: spreads, why: no limit}]}"])(
  "the gate %s could never fail, and is refused",
  (gate) => expect(load(`failures=${gate}`).ok).toBe(false),
);

test("the gate does not change what is simulated", () => {
  expect(scenarioOf()).not.toHaveProperty("failures");
  expect(simulationHash(scenarioOf("failures={survive: [server]}"))).toBe(simulationHash(scenarioOf()));
});

test("a failure has at most one accepted risk", () => {
  const risks = ["server", "server/gateway/hangs"].map(
    (name) => `{failure: ${name}, as: spreads, upTo: 5%, why: rare}`,
  );
  expect(load(`failures.accept=[${risks}]`)).toMatchObject({
    problems: [{ path: "failures.accept.1.failure" }],
  });
});
