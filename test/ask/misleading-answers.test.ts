import { expect, test } from "vitest";
import { mergeOverrides } from "../../src/ask/overrides.ts";
import { matching } from "../result/findings/claims-of.ts";
import { answerAbout } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

test("Overrides never name a path twice, even if two suspects change the same value.", () => {
  expect(mergeOverrides(["a.b=1", "c=1"], ["d=2", "a={b: 2}", "d=3"])).toEqual(["c=1", "a={b: 2}", "d=3"]);
});

test.each([
  ["duration", "1.5 s"],
  ["edge", "1 s"],
] as const)(
  "The question %s shortens and leaves out a fault that a goal refers to.",
  async (question, shortest) => {
    const [first] = await answerAbout(
      system(`
traffic: {pay: ${steady(20)}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, name: down, partner: bank, failures: 100%, at: 20s, for: 6s}]
budgets: [{id: then, figure: availability, when: {during: down}, min: 99%}]`),
      question,
    );
    expect(first).toBe(`Even if the fault “down” (bank) lasts only ${shortest}, the goal “then” is missed.`);
  },
);

test("A switch waits for the fault that it is against.", async () => {
  const [first] = await answerAbout(
    system(`
traffic: {feed: ${steady(40)}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 20, does: [call: cache, {part: ads, does: [call: ads]}]}}
partners: {cache: {serviceTime: 5ms}, ads: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: cache, delay: 5ms, at: 10s, for: 5s}
  - {kind: grayPartner, partner: ads, failures: 100%, at: 30s, for: 20s}
switches: [{name: no ads, set: services.web.does.ads.share, to: 0%}]
budgets: [{id: up, figure: availability, min: 99%}]`),
    "plan",
  );
  expect(first).toMatch(/^What would help: the switch "no ads", thrown at 12:00:30 and back at 12:00:50\./);
});

const RUSHES = (rounds: string) =>
  system(`
traffic: {play: {rounds: [${rounds}]}}
requests: {play: {does: [call: drm]}}
services: {drm: {threads: 2, cores: 1, queue: 10, does: [logic: 16ms]}}
budgets: [{id: up, figure: availability, min: 99%}]`);

test("A waiting room lets nobody in before they have come.", async () => {
  const ramp = "{name: ramp, at: 0s, frames: [{after: 0s, rate: 5/s}, {after: 60s, rate: 90/s}]}";
  expect((await answerAbout(RUSHES(ramp), "cure")).join()).not.toContain("waiting room");
});

test("A waiting room spreads every rush.", async () => {
  const rush = (at: number) =>
    `{name: r${at}, at: ${at}s, frames: [{after: 0s, rate: 100/s}, {after: 5s, rate: 100/s}]}`;
  expect(await answerAbout(RUSHES([5, 35].map(rush).join()), "cure")).toContainEqual(
    matching(
      /^What would help: a waiting room that spreads each rush of “play” requests, provided that .* This probably meets the goal “up”\./,
    ),
  );
});

test("Ranges of settings do not claim a goal that is too close to its limit.", async () => {
  const all = await answerAbout(
    system(`
traffic: {pay: ${steady(30)}}
requests: {pay: {does: [call: web]}}
services: {web: {threads: 20, does: [call: bank], calls: {bank: {timeout: 1s}}}}
partners: {bank: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: bank, failures: 5%, at: 0s}]
budgets: [{id: close, figure: availability, min: 94.5%}, {id: half, figure: availability, min: 50%}]`),
    "settings",
  );
  expect(all).toContainEqual(matching(/^Keep \S+ at .+ \(now /));
  expect(all).toContainEqual(matching(/^Left out, .*: the goal “close”\.$/));
  expect(all.join()).not.toMatch(/All goals|any goal/);
});

test("More threads against calls without a time-out come with a time-out.", async () => {
  const all = await answerAbout(
    system(`
traffic: {get: ${steady(40)}, upload: ${steady(2)}}
requests: {get: {does: [call: web/get]}, upload: {does: [call: web/upload]}}
services: {web: {threads: 6, cores: 2, does: {get: [logic: 10ms], upload: [call: store]}}}
partners: {store: {serviceTime: 1500ms}}
faults: [{kind: grayPartner, partner: store, silent: 100%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, steps: [get], min: 99%}]`),
    "cure",
  );
  expect(all).toContainEqual(
    matching(/^What would help: a time-out of 12 s for calls from web to store, and \d+ threads in each /),
  );
});
