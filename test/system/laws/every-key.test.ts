import { expect, test } from "vitest";
import { night, outcomeOf } from "../../study/troubled-night.ts";

/** One key of each part. `npm run study -- test/study/keys.study.ts` varies all there are. */
const KEYS = [
  "packets.neverOpened=60%",
  "client.timeout.cellular=1s",
  "carriers.cityRtt=50ms",
  "bytes.other.down=100kB",
  "lines.sz-sh-main.delay=40ms",
  "routes.sz-sh.hello.dead=1",
  "access.workers=2",
  "network.callTimeout=100ms",
  "chain.connections=new",
  "priorities.open=15",
  "sets.storage.write=3",
  "queues.lists.consumers=1",
  "ladder.window=1s",
  "faults.1.extraRtt=200ms",
  "bank.timeout=1s",
];

test("a key of each part of the scenario changes the result", () => {
  const short = ["run.scale=1/200", "run.drain=10s"];
  const own = outcomeOf(night(...short));
  expect(KEYS.filter((key) => outcomeOf(night(...short, key)) === own)).toEqual([]);
});
