import { expect, test } from "vitest";
import { messages, small } from "../small.ts";

const OWN = `version: 1
name: own
defaults: neutral
traffic: {a: {background: [{from: 0s, to: 1min, rate: 1/s}]}}
`;

/** Errors in a scenario with its own requests, without their line and column. */
const errors = (more: string, ...set: string[]): string[] =>
  messages(`${OWN}${more}\n`, set).map((message) =>
    message.replace(/^(?:f\.yaml:\d+:\d+|--set [^:]+): /, ""),
  );

test("the number of access servers is limited, in a region and in total", () => {
  const page = "requests: {a: {does: [logic: 1ms]}}";
  expect(errors(page, "access.servers=100k")).toEqual([]);
  for (const servers of ["101k", "99999999999999", "{main: 1G}"])
    expect(errors(page, `access.servers=${servers}`)).toEqual([
      expect.stringMatching(/access\.servers: found .*, expected at most 100k servers$/),
    ]);
});

test("the number of messages that a request publishes is limited", () => {
  const times = (law: string) =>
    errors(`queues: {q: {}}\nrequests: {a: {does: [{publish: q, times: ${law}}]}}`);
  expect(times("{lognormal: {median: 30, p99: 300}}")).toEqual([]);
  // The second is rarely more than one, but then a thousand million.
  for (const law of ["100M", "{mixture: [{weight: 99.999%, of: 1}, {weight: 0.001%, of: 1G}]}"])
    expect(times(law)).toEqual([
      expect.stringMatching(
        /^requests\.a\.does\.0\.times: .*expected at most 10 k messages on average, and never more than 1 M$/,
      ),
    ]);
});

test("the number of requests that follow a request is limited over all levels", () => {
  const levels = (count: number, followers: number) => {
    const names = Array.from({ length: count }, (_, i) => (i === 0 ? "a" : `a${i}`));
    const lines = names.map((name, i) => {
      const next = names[i + 1];
      const then = next === undefined ? [] : Array.from({ length: followers }, () => ({ request: next }));
      return `  ${name}: ${JSON.stringify({ does: [{ logic: "1ms" }], then })}`;
    });
    return errors(`requests:\n${lines.join("\n")}`);
  };
  expect(levels(9, 2)).toEqual([]);
  expect(levels(13, 10)).toEqual([
    "requests.a9.then: found 1.11 k follow-up requests, expected at most 1 k, in all levels together",
  ]);
});

test("an unknown following request is the only error", () => {
  const requests =
    "requests:\n  a: {does: [logic: 1ms], then: [{request: b}]}\n  b: {does: [logic: 1ms], then: [{request: x}]}";
  expect(errors(requests)).toEqual([expect.stringMatching(/^requests\.b\.then\.0\.request: found "x"/)]);
});

test("the number of regions and campuses is limited to 512", () => {
  const errors = (regions: number, campuses: number) => {
    const list = Array.from({ length: regions }, (_, i) => {
      const ids = Array.from({ length: campuses }, (_, j) => `c${i}-${j}`).join(", ");
      return `{id: r${i}, users: ${100 / regions}%, campuses: [${ids}]}`;
    });
    return messages(small(`regions: [${list.join(", ")}]`), [
      "access.servers=2k",
      "sets.count=300",
      "run.to=1h",
    ]);
  };
  expect(errors(60, 1)).toEqual([]);
  expect(errors(2, 255)).toEqual([]);
  expect(errors(2, 256)).toEqual([
    "f.yaml:6:10: regions: found 514 of them, expected at most 512 regions and data centres together",
  ]);
});
