import { expect, test } from "vitest";
import { faultName } from "../../../src/findings/causes/fault-names.ts";
import { faultGroupsOf } from "../../../src/findings/first-screen/fault-groups.ts";
import { ends } from "../../../src/findings/moments/ending.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { runWeb } from "../../run/web-system.ts";

/** The consumer does 25 messages a second, and a spike brings 60. */
const endingsWith = async (spike: string, ...set: string[]) => {
  const { result } = await runWeb(
    `traffic.go.background=[{rate: 10/s}, {${spike}, rate: 50/s}]`,
    "services.web.does=[publish: receipts]",
    "queues.receipts={consumers: 1, serviceTime: 40ms, ttl: 5s, failure: 0%}",
    ...set,
  );
  return ends(result, []).map(({ event }) => event);
};

test("A queue whose messages have expired recovers, unless they expire until the end, or others are lost.", async () => {
  expect(await endingsWith("from: 20s, to: 40s")).toEqual(["caughtUp"]);
  expect(await endingsWith("from: 20s, to: 40s", "queues.receipts.allowedLag=1min")).toEqual(["caughtUp"]);
  expect(await endingsWith("from: 100s, to: 2min")).toEqual(["unrecovered"]);
  expect(await endingsWith("from: 20s, to: 40s", "queues.receipts.loss=5%")).toEqual(["unrecovered"]);
});

test("Two groups of faults of one kind name each of their components once.", async () => {
  const lines = ["t1", "t2", "t3", "t4"];
  const { result } = await runWeb(
    "run.to=20s",
    "regions=[{id: eu, users: 100%, campuses: [a]}, {id: us, users: 0%, campuses: [b]}]",
    `lines=[${lines.map((id) => `{id: ${id}, between: [eu, us], bandwidth: 1Gbps, delay: 1ms}`)}]`,
    `faults=[${lines.map((id, i) => `{kind: cutLine, line: ${id}, at: ${i < 2 ? 5 : 10}s}`)}]`,
  );
  const names = faultGroupsOf(result).map((group) => plainText(faultName(result, group)));
  expect(names.map((name) => name.match(/t\d/g))).toEqual([lines.slice(0, 2), lines.slice(2)]);
});
