import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { queueAddress } from "../../../src/analysis/execute/queue/address.ts";
import { connect } from "../../../src/analysis/execute/queue/connect.ts";
import { openQueue } from "../../../src/cli/options/open-executor.ts";
import { RedisServer } from "../../analysis/execute/redis-server.ts";
import { smallNight } from "../../system/laws/small-night.ts";
import { fakeTerminal } from "../fake-terminal.ts";

describe("a Redis queue", () => {
  let server: RedisServer;
  beforeAll(async () => {
    server = await RedisServer.start();
  });
  afterAll(() => server.remove());

  test("whose server has no memory left is reported as an input error, not as a bug", async () => {
    const address = queueAddress(server.address, undefined);
    const queue = await openQueue(address, "1.2.3", fakeTerminal());
    const redis = connect(address);
    await redis.config("SET", "maxmemory", "1");
    await expect(queue.execute([{ scenario: smallNight(), seed: "a" }])).rejects.toThrow(
      /^--queue: redis:\/\/127\.0\.0\.1:\d+ returned an error: OOM .*: free memory on the server, or raise maxmemory$/,
    );
    redis.disconnect();
    await queue.close();
  });
});
