import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { rehearsedAlerts } from "../../../src/cli/rehearsed-alerts.ts";
import { openStream } from "../../../src/kernel/random.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { architectureOf } from "../../../src/scenario/by-kind.ts";
import { EditedText } from "../../../src/scenario/edit/edited-text.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { allFailures, faultsAt } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { answer } from "../../../src/web/editor/answer.ts";
import type { AnswerPart } from "../../../src/web/editor/messages.ts";
import { Draft } from "../../../src/web/editor/page/draft.ts";
import { dashboardsAt } from "../../../src/web/editor/page/rehearsal/dashboards.ts";
import { bestPlan, effectsOf } from "../../../src/web/editor/page/rehearsal/debrief.ts";
import { Evening, type Played, unanswered } from "../../../src/web/editor/page/rehearsal/evening.ts";
import { possibleSecrets, withoutFaults } from "../../../src/web/editor/page/rehearsal/secret.ts";
import { RunClock } from "../../../src/web/editor/page/run-clock.ts";
import { possibleActions } from "../../../src/web/editor/possible-actions.ts";
import { randomSystem } from "../../analysis/ask/contradictions/random-system.ts";
import { ROOT } from "../../house/sources.ts";

/** The shop to start from at a tenth of its size, with its fault. */
const SHOP = readFileSync(join(ROOT, "scenarios/start/web-shop.yaml"), "utf8")
  .replace(/rate: (\d+)0\/s/g, "rate: $1/s")
  .replace("servers: 4", "servers: 1")
  .replace("threads: 25", "threads: 10")
  .replace(', "off": true', "");

/** Simulates a text as the page's engine does. */
async function simulate(text: string): Promise<Played> {
  const parts: AnswerPart[] = [];
  const tell = (part: AnswerPart) => void parts.push(part);
  const { signal } = new AbortController();
  await answer({ text, filesRead: new FilesRead(), wanted: "rehearsal", signal, tell });
  const read = parts.find((part) => part.kind === "read");
  const ran = parts.find((part) => part.kind === "result");
  if (read === undefined || ran === undefined) throw new Error(JSON.stringify(parts));
  return {
    clock: new RunClock(read.clock),
    bars: read.bars,
    actions: read.actions ?? [],
    result: ran.result,
  };
}

/** All series of a result, until a moment. */
function seenUntil({ series }: Result, ms: number): unknown {
  const cut = (value: unknown, windowMs: number): unknown => {
    if (Array.isArray(value)) return value.slice(0, Math.floor((ms - series.fromMs) / windowMs));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, cut(member, windowMs)]));
  };
  return [cut(series.steps, series.stepWindowMs), cut(series.parts, series.partWindowMs)];
}

test("What the players have seen stays true, whatever they do in random systems.", async () => {
  const changed: string[] = [];
  for (const seed of ["a", "b", "c", "d", "e", "f", "g", "h"]) {
    const plan = { text: randomSystem(seed), files: {}, hasSecret: true };
    const evening = await Evening.prepare(plan, simulate, () => 0);
    const draws = openStream(seed, "actions");
    const atMs = 1000 * (2 + draws.integer(11));
    for (let i = 0; i < 3; i++) {
      const action = evening.choices[draws.integer(evening.choices.length)];
      if (action !== undefined) await evening.act(action, atMs);
    }
    expect({ seed, seen: seenUntil(evening.result, atMs) }).toEqual({
      seed,
      seen: seenUntil(evening.untouched, atMs),
    });
    if (unanswered(evening.result) !== unanswered(evening.untouched)) changed.push(seed);
  }
  expect(changed.length).toBeGreaterThan(3);
});

test("Each action that a rehearsal offers is valid, also those that a team has prepared.", async () => {
  const name = join(ROOT, "scenarios/rehearsals/gala-round.yaml");
  const text = readFileSync(name, "utf8");
  const load = (text: string) => loadAny({ text, name });
  const loaded = load(text);
  const scenario = (loaded.ok ? architectureOf(loaded.scenario) : undefined) ?? expect.fail("invalid");
  const choices = possibleActions(scenario);
  expect(choices.map(({ text }) => text)).toEqual(
    expect.arrayContaining(["packets without avatars", "set-07"]),
  );
  const file = new EditedText(text);
  for (const { adds } of choices) {
    const { list, ...values } = adds;
    file.add([list], { ...values, at: "22:30:30" });
  }
  const all = load(file.text);
  expect(all.ok ? [] : all.problems).toEqual([]);
});

test("The alerts of a team fire in a rehearsal while requests fail.", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-rehearsal-"));
  const file = join(folder, "shop.yaml");
  const healthy = SHOP.replace("delay: 20s", 'delay: 20s, "off": true');
  writeFileSync(file, healthy);
  const rules = join(folder, "rules.yml");
  const ratio = (limit: string) =>
    `sum(rate(http_requests_total{code=~"5.."}[1m])) / sum(rate(http_requests_total[1m])) > ${limit}`;
  writeFileSync(
    rules,
    `groups: [{name: shop, rules: [{alert: Errors, expr: '${ratio("0.05")}', for: 15s}, {alert: Never, expr: '${ratio("2")}'}]}]`,
  );
  const alertsIn = (await rehearsedAlerts({ alerts: [rules] }, file)) ?? expect.fail("no rules");
  const firing = await alertsIn({ text: SHOP, healthy });
  rmSync(folder, { recursive: true });
  expect(firing.map(({ name }) => name)).toEqual(["Errors"]);
  const [[fromMs, toMs] = [0, 0]] = firing[0]?.firing ?? [];
  // Payments are slow from the second to the third minute.
  expect(fromMs).toBeGreaterThan(120_000);
  expect(fromMs).toBeLessThan(180_000);
  expect(toMs).toBeLessThan(300_000);
});

test("A slow payment provider is found on the dashboards, and the debriefing tells a good evening from a bad one.", async () => {
  const evening = await Evening.prepare({ text: SHOP, files: {}, hasSecret: true }, simulate, () => 0);
  expect(evening.secrets.map(({ text }) => text)).toEqual([
    "payments: calls take 20 s longer (slow payments)",
  ]);

  const bad = (ms: number) =>
    dashboardsAt(evening.result, ms).flatMap(({ name, curves }) =>
      curves.flatMap(({ label, isBad }) => (isBad ? [`${name}: ${label}`] : [])),
    );
  expect(bad(119_000)).toEqual([]);
  expect(bad(150_000)).toEqual(
    expect.arrayContaining(["buy: errors", "shop: threads in use", "shop > payments: threads waiting"]),
  );

  const choose = (part: string, text: string) =>
    evening.choices.find((action) => action.part === part && action.text === text) ??
    expect.fail(`no ${text} of ${part}`);
  await evening.act(choose("shop > payments", "timeout of 1s"), 140_000);
  await evening.act(choose("buy", "50% admitted"), 170_000);
  const [helpful, harmful] = await effectsOf(evening);
  expect(helpful?.saved).toBeGreaterThan(0);
  expect(harmful?.saved).toBeLessThan(0);
  const best = await bestPlan(evening, () => undefined);
  expect(best.unanswered).toBeLessThanOrEqual(unanswered(evening.result));
  expect(best.unanswered).toBeLessThan(0.5 * unanswered(evening.untouched));

  const text = evening.textWith(evening.taken);
  const loaded = loadAny({ text, name: "evening.yaml" });
  const scenario = loaded.ok ? architectureOf(loaded.scenario) : undefined;
  expect((await run(scenario ?? expect.fail("invalid"))).totals).toEqual(evening.result.totals);
});

test("A secret is a failure of the catalogue or a burst, and replaces the file's faults with the goals that name them.", () => {
  const own = SHOP.replace(
    /^budgets:\n/m,
    "$&  - {id: back, figure: recovery, fault: slow payments, good: 95%, max: 1min}\n",
  );
  expect(new Draft(own)).toMatchObject({ problems: [], text: expect.stringContaining("id: back") });
  const healthy = new Draft(withoutFaults(own, {}));
  const scenario = healthy.scenario ?? expect.fail("invalid");
  expect(scenario.faults).toEqual([]);
  const known = allFailures(scenario).map((failure) => faultsAt(failure, "20:01:00", "1min"));
  const written = possibleSecrets(healthy, () => 0).map((secret) => {
    const outcome = healthy.after((file) => secret(file, { fromMs: 60_000, toMs: 120_000 }));
    return "draft" in outcome ? outcome.draft.file.value(["faults"]) : expect.fail(outcome.refusal);
  });
  const faults = written.filter(Array.isArray);
  expect(faults.length).toBeGreaterThan(10);
  expect(faults.length).toBeLessThan(written.length);
  expect(known).toEqual(expect.arrayContaining(faults));
});
