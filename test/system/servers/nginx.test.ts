/** `passive.rule: nginx` gives the availability that nginx 1.22.1 had in ten minutes. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

function scenarioWith(...set: string[]) {
  const loaded = loadScenario(
    { file: fileURLToPath(new URL("systems/nginx.yaml", import.meta.url)) },
    { set },
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario;
}

test.each([
  { servers: 3, maxFails: 3, tries: 1, fault: "silent: 3%", measured: 0.516 },
  { servers: 3, maxFails: 1, tries: 2, fault: "silent: 1%", measured: 0.496 },
  { servers: 3, maxFails: 3, tries: 2, fault: "silent: 0.1%", measured: 1 },
  { servers: 4, maxFails: 1, tries: 2, fault: "servers: 1, failures: 100%", measured: 0.75 },
  { servers: 4, maxFails: 1, tries: 1, fault: "servers: 1, silent: 100%", measured: 0.9982 },
  { servers: 4, maxFails: 3, tries: 1, fault: "servers: 1, silent: 100%", measured: 0.9982 },
  { servers: 1, maxFails: 1, tries: 2, fault: "silent: 3%", measured: 0.971 },
])(
  "The error rate is within a fifth of nginx's: $servers servers, max_fails=$maxFails, $tries tries, $fault",
  async ({ servers, maxFails, tries, fault, measured }) => {
    const { goals } = await run(
      scenarioWith(
        `services.app.servers=${servers}`,
        `services.app.health.passive.failures=${maxFails}`,
        `services.nginx.calls.app.retries=${tries - 1}`,
        `faults=[{kind: grayService, service: app, at: 0s, ${fault}}]`,
      ),
    );
    expect(Math.abs(Number(goals?.[0]?.value) - measured)).toBeLessThanOrEqual(0.2 * (1 - measured));
  },
);

test("The rule changes the defaults of active checks and of failing open, but no written value", () => {
  const healthWith = (...set: string[]) => scenarioWith(...set).services?.app?.health;
  const others = { answeredBy: "others", whenMore: "askAll" };
  expect(healthWith()).toMatchObject({ answeredBy: "nobody", whenMore: "askNone" });
  expect(healthWith("services.app.health.passive.rule=consecutive")).toMatchObject(others);
  expect(
    healthWith("services.app.health.answeredBy=others", "services.app.health.whenMore=askAll"),
  ).toMatchObject(others);
});
