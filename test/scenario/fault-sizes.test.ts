import { expect, test } from "vitest";
import { faultsSchema, faultText } from "../../src/scenario/parts/faults.ts";

test.each([
  [{ kind: "grayPartner", partner: "bank", delay: "20s" }, "calls take 20 s longer"],
  [
    { kind: "grayPartner", partner: "bank", slower: 5, failures: "30%" },
    "5 times slower than normal, 30 % of calls fail",
  ],
  [{ kind: "grayService", service: "web", failures: "100%" }, "all calls fail"],
  [{ kind: "graySet", set: "set-07", failures: "0%" }, "no effect"],
  [
    { kind: "degradeLine", line: "main", loss: "8%", extraDelay: "20ms" },
    "20 ms of extra delay, 8 % packet loss",
  ],
  [{ kind: "flapLine", line: "main", down: "6s", up: "45s" }, "line flaps, down for 6 s, then up for 45 s"],
  [{ kind: "loseMessages", queue: "wallet", share: "0.1%" }, "0.1 % of messages lost"],
  [{ kind: "loseServers", service: "web", servers: 2 }, "2 servers down"],
])("A fault's text states each of its effects with its size: %j", (keys, text) => {
  expect(faultsSchema.parse([{ ...keys, at: "0s" }]).map((fault) => faultText(fault))).toEqual([text]);
});
