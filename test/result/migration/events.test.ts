import { describe, expect, test } from "vitest";
import { OTHER_LEADER, SAME_LEADER } from "../../../src/result/derived/event-facts.ts";
import { withFacts } from "../../../src/result/migration/events.ts";
import type { TimelineEvent } from "../../../src/result/result.ts";

const event = (kind: TimelineEvent["kind"], text: string): TimelineEvent => ({
  atMs: 1,
  kind,
  part: "p",
  text,
});

describe("an event of an earlier version", () => {
  test.each([
    ["mask", "masked: 3 of its last 4 calls had failed (seen from sz)", { what: "masked", observer: "sz" }],
    [
      "join",
      "takes new orders from now on (seen from sh)",
      { what: "takes new orders from now on", observer: "sh" },
    ],
    ["rung", "detail pages given up", { what: "detail pages given up", rung: "detail pages", state: "up" }],
    ["rung", "lists given back by hand", { what: "lists given back by hand", rung: "lists", state: "back" }],
    ["switch", "from a to b (seen from sz)", { what: "from a to b", observer: "sz", to: "b" }],
    ["switch", "from a to no line", { what: "from a to no line", to: null }],
    ["failover", "set-1/1 leads instead of set-1/0 (held dead after 700 ms)", { what: OTHER_LEADER }],
    ["failover", "set-1/0 leads again", { what: SAME_LEADER }],
    [
      "breaker",
      "calls stopped: 13 of the last 22 calls failed (seen from sz)",
      { what: "calls stopped", observer: "sz", openedBy: "13 of the last 22 calls failed" },
    ],
    ["moneyRight", "money right again", { what: "money right again" }],
  ] as const)("has its facts read from its text: %s, %s", (kind, text, facts) => {
    expect(withFacts(event(kind, text))).toEqual({ ...event(kind, text), ...facts });
  });
});

test("No fact is read from the name of a fault or a round.", () => {
  const text = "Power: feed B to no line given up (seen from sz)";
  for (const kind of ["fault", "phase"] as const)
    expect(withFacts(event(kind, text))).toEqual({ ...event(kind, text), what: text });
});

test("An event that has facts keeps them, whatever its text says.", () => {
  const own = { ...event("rung", "pages given up"), rung: "lists", state: "back" as const };
  expect(withFacts(own)).toEqual({ ...own, what: own.text });
});
