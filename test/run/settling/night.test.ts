import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { overloadMessage } from "../../../src/run/settling/overload.ts";
import { loadAny, loadScenario } from "../../../src/scenario/load.ts";

/** Eighteen access servers that can do 2,400 shakes a second. */
function messageFor(rate: string, more = "", set: string[] = []) {
  const text = `version: 1
name: steady
run: {from: 2015-02-18 20:00, to: "20:10"}
population: {users: 1M}
traffic:
  shake: {background: [{from: "20:00", to: "20:10", rate: ${rate}}]${more}}
  send: {}
access: {servers: 18, workers: 1, serviceTime: {exponential: 7.5ms}, overload: {kind: none}}
`;
  const loaded = loadScenario({ text, name: "night.yaml" }, { set });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { begin, to } = loaded.scenario.run;
  return overloadMessage(loaded.scenario, { fromMs: begin, toMs: to });
}

test("A night whose background traffic exceeds the capacity of the access servers is reported as overloaded.", () => {
  expect(messageFor("2.6k/s")).toBe(
    "access receives 2.6 k/s and can serve 2.4 k/s, so its queue grows until it is full",
  );
  expect(messageFor("1.3k/s", "", ["traffic.load=2"])).toBeDefined();
});

test("A night is not overloaded if only a round exceeds the capacity, or if a control or a limit keeps queues short.", () => {
  const round =
    ', rounds: [{name: r, at: "20:01", frames: [{after: 0s, rate: 0/s}, {after: 1s, rate: 9k/s}]}]';
  expect(messageFor("2.3k/s", round)).toBeUndefined();
  expect(messageFor("2.6k/s", "", ["access.overload={kind: codel}"])).toBeUndefined();
  expect(messageFor("2.6k/s", "", ["access.queueMax=100"])).toBeUndefined();
  // Packets that are sent are only passed on, which takes far less time.
  const sent = 'traffic.send={background: [{from: "20:00", to: "20:10", rate: 20/s}]}';
  expect(messageFor("2.3k/s", "", [sent])).toBeUndefined();
  expect(messageFor("2.3k/s", "", [sent, "access.relayTime=7.5ms"])).toBeDefined();
});

test("No night of the gallery without overload control is overloaded by its background traffic.", () => {
  const unguarded = readdirSync("scenarios").filter(
    (name) => name.endsWith(".yaml") && readFileSync(`scenarios/${name}`, "utf8").includes("kind: none"),
  );
  expect(unguarded.length).toBeGreaterThan(0);
  for (const name of unguarded) {
    const loaded = loadAny({ file: `scenarios/${name}` });
    if (!loaded.ok) throw new Error(name);
    if (loaded.scenario.kind === "lab") continue;
    const { begin, to } = loaded.scenario.run;
    expect([name, overloadMessage(loaded.scenario, { fromMs: begin, toMs: to })]).toEqual([name, undefined]);
  }
});

const SHOP = `version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 5, cores: 2, workers: 5000, serviceTime: 2ms}
traffic: {look: {background: [{from: 0s, to: 1min, rate: 408/s}]}}
requests: {look: {does: [call: front]}}
services:
  front: {threads: none, does: [call: feeds]}
  feeds: {servers: 4, threads: 10, queue: 10k, does: [wait: 100ms]}
`;

test("A service is reported as overloaded if its constant load exceeds the capacity of its threads or its cores.", () => {
  const asked = (...set: string[]) => {
    const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  expect(asked()).toBe("feeds receives 408/s and can serve 400/s, so its queue grows until it is full");
  expect(asked("traffic.load=0.97")).toBeUndefined();
  expect(
    asked(
      "services.feeds.does=[{part: a, share: 50%, does: [logic: 20ms]}, {logic: 10ms}]",
      "services.feeds.threads=2000",
      "services.feeds.cores=2",
    ),
  ).toBe("feeds receives 408/s and can serve 400/s, so its queue grows until it is full");
  // 200 places are full after 25 s: the others are refused, which the figures show.
  expect(asked("services.feeds.queue=50")).toBeUndefined();
  expect(asked("services.feeds.scaling={by: threads, min: 4, max: 9}")).toBeUndefined();
  expect(asked("services.feeds.servers=40", "traffic.load=13")).toMatch(
    /^access receives 5.3 k\/s and can serve 5 k\/s/,
  );
});

test("A single shard or region is reported as overloaded, even if the whole service is not.", () => {
  const asked = (servers: string, more: string) => {
    const text = SHOP.replace(
      "servers: 4, threads: 10, queue: 10k",
      `servers: ${servers}, threads: 10, queue: 10k, ${more}`,
    );
    const loaded = loadScenario({ text, name: "shop.yaml" }, { set: ["traffic.load=0.81"] });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  expect(asked("4", "shards: 1")).toBeUndefined();
  expect(asked("4", "shards: 3")).toBe(
    "a shard of feeds receives 110/s and can serve 100/s, so its queue grows until it is full",
  );
});

test("The constant load of access servers consists of own requests and shakes, without packets that may not be won.", () => {
  const asked = (shake: string) => {
    const text = `version: 1
name: packets and a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 10, cores: 1, serviceTime: 10ms, overload: {kind: none}}
traffic:
  shake: ${shake}
  browse: {background: [{from: 0s, to: 1min, rate: 600/s}]}
packets: {release: {rate: 1k/s}}
requests: {browse: {does: [{read: 1}]}}
`;
    const loaded = loadScenario({ text, name: "shop.yaml" });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  const steady = (rate: string) => `{background: [{from: 0s, to: 1min, rate: ${rate}}]}`;
  expect(
    asked("{rounds: [{name: rush, at: 20s, frames: [{after: 0s, rate: 1010/s}, {after: 5s, rate: 0/s}]}]}"),
  ).toBeUndefined();
  expect(asked(steady("300/s"))).toBeUndefined();
  expect(asked(steady("500/s"))).toBe(
    "access receives 1.1 k/s and can serve 1 k/s, so its queue grows until it is full",
  );
});

test("A partner is reported as overloaded if the constant load of all callers exceeds its capacity, unless calls soon fail.", () => {
  const asked = (partner: string, rate: string, ...set: string[]) => {
    const text = `version: 1
name: a shop with a provider
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
access: {servers: 5, cores: 2, workers: 5000, serviceTime: 2ms}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: ${rate}}]}}
requests: {buy: {does: [{call: front}, {part: mail, share: 20%, does: [{publish: mail}]}]}}
services: {front: {threads: none, does: [{call: provider}], calls: {provider: {}}}}
partners: {provider: {serviceTime: 100ms, ${partner}}}
queues: {mail: {calls: provider}}
`;
    const loaded = loadScenario({ text, name: "shop.yaml" }, { set });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  const message = "provider receives 105/s and can serve 100/s, so its queue grows until it is full";
  const noMail = "requests.buy.does=[{call: front}]";
  expect(asked("connections: 10", "105/s", noMail)).toBe(message);
  expect(asked("connections: 10", "95/s", noMail)).toBeUndefined();
  expect(asked("connections: 10", "210/s", noMail, "partners.provider.made=50%")).toBe(message);
  // A fifth of the 84 requests a second that get through cause a further call, from the queue.
  for (const limit of ["connections: 10", "limit: 100/s"]) {
    expect(asked(limit, "87.5/s")).toBe(message.replace("105/s", "104/s"));
    expect(asked(limit, "80/s")).toBeUndefined();
  }
  // A queue grows without end, unless it has enough consumers to wait for the timeout of every try.
  const queueAlone = (consumers: number) =>
    asked(
      "limit: 100/s, timeout: 1s",
      "120/s",
      "requests.buy.does=[{publish: mail}]",
      "sets.count=1",
      `queues.mail.consumers=${consumers}`,
    );
  expect(queueAlone(400)).toBe(
    "provider receives 120/s and can serve 100/s, so the queue mail grows without limit",
  );
  expect(queueAlone(800)).toBeUndefined();
  // After 20 s calls run out of time, or find all threads taken and the queue full: the figures show both.
  expect(asked("connections: 10, timeout: 1s", "105/s", noMail)).toBeUndefined();
  expect(
    asked("connections: 10", "105/s", noMail, "services.front.calls.provider.timeout=1s"),
  ).toBeUndefined();
  expect(
    asked("connections: 10", "105/s", noMail, "services.front.threads=20", "services.front.queue=80"),
  ).toBeUndefined();
});

test("The constant load includes the lowest rate of measured traffic.", () => {
  const asked = (...measured: string[]) => {
    const set = `traffic.look={measured: [${measured.join(", ")}]}`;
    const loaded = loadScenario({ text: SHOP, name: "shop.yaml" }, { set: [set] });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  const until30 = "{from: 0s, to: 30s, rate: 408/s}";
  expect(asked(until30, "{from: 30s, to: 1min, rate: 420/s}")).toBe(
    "feeds receives 408/s and can serve 400/s, so its queue grows until it is full",
  );
  expect(asked(until30, "{from: 30s, to: 1min, rate: 390/s}")).toBeUndefined();
  expect(asked(until30)).toBeUndefined();
});

test("The access servers of a single region are reported as overloaded, even if all access servers together are not.", () => {
  const asked = (servers: string) => {
    const text = `version: 1
name: two regions
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
regions: [{id: fra, campuses: [a], users: 50%}, {id: nyc, campuses: [b], users: 50%}]
access: {servers: ${servers}, cores: 1, workers: 5000, serviceTime: 10ms}
traffic: {buy: {background: [{from: 0s, to: 1min, rate: 210/s}]}}
requests: {buy: {does: [{read: 1}]}}
`;
    const loaded = loadScenario({ text, name: "shop.yaml" });
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    return overloadMessage(loaded.scenario, { fromMs: 0, toMs: 60_000 });
  };
  expect(asked("{fra: 1, nyc: 9}")).toBe(
    "access receives 105/s and can serve 100/s, so its queue grows until it is full",
  );
  expect(asked("{fra: 5, nyc: 5}")).toBeUndefined();
  // All together come first.
  expect(asked("2")).toBe("access receives 210/s and can serve 200/s, so its queue grows until it is full");
});
