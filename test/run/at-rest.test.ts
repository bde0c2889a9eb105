import { expect, test } from "vitest";
import { address, MAIL_FAN_OUT } from "../../src/model/base/mail.ts";
import { SHARE } from "../../src/model/base/step.ts";
import { World } from "../../src/model/world.ts";
import { advance } from "../../src/run/advance.ts";
import { smallNight } from "../system/laws/small-night.ts";

/** Five seconds of shakes that win nothing, or of nothing at all, and a minute to drain. */
function quietWorld(shakes: string): World {
  const scenario = smallNight(
    `traffic.shake={background: ${shakes}, rounds: []}`,
    "traffic.send={background: [], rounds: []}",
    "packets.release.rate=0/s",
  );
  return new World(scenario, { seed: "quiet", k: 50, fromMs: 0, toMs: 5000, warmUpMs: 0 });
}

test("a run does not end before all shakes that are on their way have been handled", async () => {
  const shakes = '[{from: "20:00", to: "20:00:05", rate: 10k/s}]';
  const world = quietWorld(shakes);
  const whole = quietWorld(shakes);
  await advance(world, {});
  whole.runUntil(whole.params.endMs);
  expect(world.nowMs).toBeLessThan(whole.nowMs);
  expect(world.edges.map(({ shakes }) => shakes?.taken)).toEqual(
    whole.edges.map(({ shakes }) => shakes?.taken),
  );
});

test("a run does not end while a packet is on its way to a group", () => {
  const world = quietWorld("[]");
  world.runUntil(1000);
  expect(world.atRest()).toBe(true);
  const from = 0;
  const to = 1;
  const handler = world.edges[to]?.mail.handler as number;
  world.federation.send(from, to, 1020, handler, address(MAIL_FAN_OUT, from, to, SHARE), 0, 3, 0);
  expect(world.atRest()).toBe(false);
});
