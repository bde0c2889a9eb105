import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { runWorld } from "../laws/small-night.ts";

/** Share of a step's requests that are answered in some seconds of a gallery scenario, with something changed about it. */
function answered(file: string, step: string, fromS: number, toS: number, ...set: string[]): number {
  const loaded = loadScenario(
    { file: fileURLToPath(new URL(`../../../scenarios/${file}.yaml`, import.meta.url)) },
    { set: [`run.to=${toS}s`, "run.drain=1s", "budgets=[]", ...set] },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const { series } = runWorld(loaded.scenario).result;
  const counts = (series.steps as Readonly<Record<string, typeof series.steps.shake>>)[step];
  const sum = (values: readonly number[] = []) =>
    values.slice(fromS, toS).reduce((total, value) => total + value, 0);
  return (sum(counts?.full) + sum(counts?.degraded)) / sum(counts?.offered);
}

test("The story names the service whose threads are full, and for whom they wait.", () => {
  const file = fileURLToPath(new URL("../../../scenarios/slow-partner.yaml", import.meta.url));
  const loaded = loadScenario({ file }, { set: ["run.to=12:01:40", "budgets=[]"] });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const events = momentsOf(runWorld(loaded.scenario).result).map(({ text }) => plainText(text));
  expect(events).toContainEqual("partner is slow for 1 min: calls take 4 s longer");
  expect(events).toContainEqual(
    expect.stringMatching(/^web is (saturated|refusing requests): threads are waiting for partner$/),
  );
});

test("A slow shard stops the game for all; a pool for each shard leaves eight players in nine alone.", () => {
  const during = (...set: string[]) =>
    answered("slow-shard", "play", 75, 95, "traffic.play.background.0.to=95s", ...set);
  const unprotected = during();
  expect(unprotected).toBeLessThan(0.6);
  expect(during("services.game.calls.data={timeout: 10s, pool: 5, whenFull: fail}")).toBeGreaterThan(0.85);
  expect(during("services.game.calls.data.retries=2")).toBeLessThan(unprotected + 0.02);
});

test("The eleventh server gets no connection to a database that takes 97, unless pools are smaller or grow when needed.", () => {
  const eleven = ["services.web.servers=11", "services.web.scaling.min=11"];
  const all = (...set: string[]) => answered("too-many-connections", "page", 2, 12, ...eleven, ...set);
  expect(all()).toBeCloseTo(10 / 11, 2);
  expect(all("services.web.calls.db.pool=8")).toBeCloseTo(1, 2);
  expect(all("services.web.calls.db.poolMin=0")).toBeCloseTo(1, 2);
});

test("A silent card network stops all cards, also with retries, and never with a short timeout.", () => {
  const others = (fromS: number, toS: number, ...set: string[]) =>
    answered(
      "silent-network",
      "pay",
      fromS,
      toS,
      `traffic.pay.background.0.to=${toS}s`,
      `traffic.pay-small.background.0.to=${toS}s`,
      ...set,
    );
  const unprotected = others(100, 130);
  expect(unprotected).toBeLessThan(0.8);
  expect(others(100, 130, "services.payments.calls.small-network.timeout=2s")).toBeGreaterThan(0.98);
  expect(others(100, 130, "services.payments.calls.small-network.retries=2")).toBeLessThan(
    unprotected + 0.02,
  );
});

test("Three tries at each of four levels never recover; tries at the first level alone do.", () => {
  const later = (...set: string[]) =>
    answered("retries-multiply", "look", 60, 75, "traffic.look.background.0.to=75s", ...set);
  const lower = ["shop.calls.cart", "cart.calls.price", "price.calls.stock"];
  expect(later()).toBeLessThan(0.05);
  expect(later(...lower.map((call) => `services.${call}.retries=0`))).toBeGreaterThan(0.98);
  expect(later("faults.0.for=0.5s")).toBeGreaterThan(0.98);
  expect(later("faults.0.for=0.5s", "services.price.calls.stock.timeout=100ms")).toBeLessThan(0.05);
});

test("A slow partner takes down pages that never ask it; a timeout saves them, a pool that waits harms them.", () => {
  const browse = (...set: string[]) =>
    answered(
      "slow-partner",
      "browse",
      80,
      110,
      "traffic.browse.background.0.to=110s",
      "traffic.visit.background.0.to=110s",
      ...set,
    );
  const unprotected = browse();
  expect(unprotected).toBeLessThan(0.6);
  expect(browse("services.web.calls.partner.timeout=500ms")).toBeGreaterThan(0.98);
  expect(browse("services.web.calls.partner={timeout: 10s, pool: 10, whenFull: wait}")).toBeLessThan(
    unprotected - 0.1,
  );
});

test("A bad rule takes the cores of all proxies; switching the firewall off gives them back, more proxies do not.", () => {
  const pages = (fromS: number, toS: number, ...set: string[]) =>
    answered("firewall-rule", "page", fromS, toS, `traffic.page.background.0.to=${toS}s`, ...set);
  const during = [90, 110, "actions=[]"] as const;
  // Ten proxies with four cores do 40 pages a second of 250.
  expect(pages(...during)).toBeLessThan(0.2);
  expect(pages(...during, "services.proxy.servers=50")).toBeLessThan(0.9);
  const off = "actions.0.at=13:43";
  expect(pages(180, 190, off)).toBeGreaterThan(0.99);
});

test("A cold cache stays empty if each read exceeds its timeout, but fills if all reads wait for the first.", () => {
  // The caches are lost from the tenth to the twentieth second.
  const later = (fromS: number, toS: number, ...set: string[]) =>
    answered("cold-cache", "look", fromS, toS, "run.from=2026-01-01 09:00:50", ...set);
  expect(later(35, 40)).toBeLessThan(0.05);
  expect(later(75, 80, "sets.cache.singleFlight=true")).toBeGreaterThan(0.95);
});

test("A rule that looks at cores stops servers that wait; one that looks at threads starts more.", () => {
  const later = (...set: string[]) =>
    answered(
      "autoscaling",
      "home",
      240,
      260,
      "traffic.home.background.0.to=260s",
      "traffic.pay.background.0.to=260s",
      ...set,
    );
  expect(later()).toBeLessThan(0.6);
  expect(later("services.front.scaling.by=threads")).toBeGreaterThan(0.9);
});

test("An outage continues if busy servers fail health checks and the remaining servers cannot handle the load.", () => {
  const later = (...set: string[]) =>
    answered("health-checks", "page", 200, 240, "traffic.page.background.0.to=240s", ...set);
  // 350 requests a second, 50 for each server: seven are needed.
  expect(later()).toBeLessThan(0.8);
  expect(later("faults.0.servers=2")).toBeGreaterThan(0.98);
  expect(later("services.front.health.outMax=30%")).toBeGreaterThan(0.98);
  expect(later("services.front.health.answeredBy=others")).toBeGreaterThan(0.98);
});

test("A deployment refuses what three quarters of the servers cannot do, and nothing when a tenth is away.", () => {
  const during = (...set: string[]) =>
    answered("deploy", "page", 130, 178, "traffic.page.background.0.to=178s", ...set);
  expect(during()).toBeCloseTo(0.75 / 0.85, 1.5);
  expect(during("faults.restartServers.batches=10")).toBeGreaterThan(0.99);
});

test("A lost region's users are answered again after 50 min, 25 of which servers need to start, or after 8 min with spare servers.", () => {
  const minutes = (from: number, to: number, ...set: string[]) =>
    answered(
      "region-evacuation",
      "play",
      60 * from,
      60 * to,
      `traffic.play.background.0.to=${60 * to}s`,
      ...set,
    );
  expect(minutes(47, 52)).toBeCloseTo(0.5, 1);
  expect(minutes(53, 56)).toBeGreaterThan(0.99);
  // Six servers of 2.5 requests a second are asked for 20.
  expect(minutes(30, 37, "access.elsewhere=8min")).toBeCloseTo(0.75, 1);
  expect(minutes(38, 41, "access.elsewhere=8min")).toBeGreaterThan(0.98);
  const spare = ["access.elsewhere=8min", "services.api.servers=24", "actions=[]"];
  expect(minutes(11, 14, ...spare)).toBeGreaterThan(0.99);
});

test("A slow photo store leaves packets without avatars; if all steps wait for it, shakes fail, too.", () => {
  const set = ["run.scale=1/4000", "run.to=22:30:45"];
  const during = (file: string) => {
    const loaded = loadScenario(
      { file: fileURLToPath(new URL(`../../../scenarios/${file}.yaml`, import.meta.url)) },
      { set },
    );
    if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
    const { shake, grab } = runWorld(loaded.scenario, { warmUpMs: 5000 }).result.totals;
    const share = ({ answered: { full, degraded }, offered }: typeof shake) => (full + degraded) / offered;
    return { shaken: share(shake), grabbed: share(grab), plain: grab.answered.degraded / grab.offered };
  };
  const night = during("slow-avatars");
  expect(night.shaken).toBeGreaterThan(0.999);
  expect(night.grabbed).toBeGreaterThan(0.999);
  expect(night.plain).toBeGreaterThan(0.2);
  expect(during("slow-avatars-awaited").shaken).toBeLessThan(0.7);
});

test("A bad release stops a pool for most users. In cells, browsing goes on and three carts in four are served.", () => {
  const during = (file: string, step: string, ...set: string[]) => answered(file, step, 75, 100, ...set);
  expect(during("bad-release", "browse")).toBeLessThan(0.4);
  expect(during("bad-release", "browse", "services.web.calls.stock.timeout=500ms")).toBeCloseTo(0.75, 1);
  expect(during("bad-release-cells", "browse")).toBeGreaterThan(0.98);
  expect(during("bad-release-cells", "cart")).toBeCloseTo(0.75, 1);
  expect(during("bad-release-cells", "browse", "sets.health.maskedMax=0%", "sets.createTries=1")).toBeCloseTo(
    0.75,
    1,
  );
  expect(answered("bad-release-cells", "browse", 62, 72, "services.web.shards=1")).toBeLessThan(0.7);
});

test("A shop answers all pages of a rush only without its recommendations.", () => {
  expect(answered("no-recommendations", "page", 80, 110)).toBeGreaterThan(0.99);
  expect(answered("no-recommendations", "page", 80, 110, "ladder.rungs=[]")).toBeLessThan(0.7);
});
