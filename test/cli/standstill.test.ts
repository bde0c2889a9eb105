import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { remembering } from "./remembering.ts";

/** Everybody meets a busy page and shakes again at once, on a network that takes no time. */
const NO_DELAYS = `version: 1
name: no delays
run: {from: "2015-02-18 22:30:00", to: "22:30:10", drain: 10s, scale: 1/20000, seed: "1"}
traffic:
  shake: {background: [{from: "22:30:00", to: "22:30:10", rate: 20M/s}]}
  send: {background: []}
carriers:
  cityRtt: 0ms
  access: {wifi: {rtt: 0ms, loss: 0%}, 4g: {rtt: 0ms, loss: 0%}, 3g: {rtt: 0ms, loss: 0%}, 2g: {rtt: 0ms, loss: 0%}}
bytes: {shake: {up: 0B, down: 0B}}
client:
  retryWhenBusy: true
  retryPause: 0s
  again: {afterBusy: 100%, pause: 0s}
access: {queueMax: 0}
budgets: [{id: answered, figure: availability, min: 99%}]
`;

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-still-"));
  writeFileSync(join(folder, "still.yaml"), NO_DELAYS);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** All runs get the outcome of the first, because each would take as long. */
const once = remembering(() => "the first");

test("if simulated time does not advance, run exits with 2 and names the pause that has to be above 0, with its line", async () => {
  const terminal = fakeTerminal();
  const file = join(folder, "still.yaml");
  expect(await main(["run", file, "--quiet", "--out", join(folder, "run")], terminal)).toBe(2);
  expect(terminal.printed.stderr).toMatch(
    /still\.yaml:14:35: simulated time does not advance at 22:30:00\.\d+: .*; set client\.again\.pause above 0\n$/,
  );
});

test("check, compare, baseline write and capacity also exit with 2 if simulated time does not advance, and say when", async () => {
  const file = join(folder, "still.yaml");
  const commands = [
    ["check", file, "--seeds", "5"],
    ["compare", file, "--b", "sets.count=36"],
    ["baseline", "write", file, "--out", join(folder, "baseline.json")],
    ["capacity", file, "--vary", "traffic.load=1..2", "--workers", "1", "--out", join(folder, "capacity")],
  ];
  for (const words of commands) {
    const terminal = fakeTerminal();
    expect([words[0], await main([...words, "--quiet"], terminal, once)]).toEqual([words[0], 2]);
    const { stdout, stderr } = terminal.printed;
    expect(stderr).toMatch(/still\.yaml: .*seed 1: simulated time does not advance at 22:30:00\.\d+: /);
    if (words[0] === "check")
      expect(stdout).toContain("ended by an error in the scenario: seed 1: simulated");
  }
});
