import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { IS_UNIX } from "../../platform.ts";

const BUILT = new URL("../../../dist/cli/terminal/process-terminal.js", import.meta.url).href;

/** The second signal is sent during the pause after the first, or after the handler if there is no pause. So no timing decides. */
const SCRIPT = `
const { processTerminal } = await import("${BUILT}");
const alive = setInterval(() => {}, 1000);
let signals = 2;
const send = () => signals-- > 0 && process.kill(process.pid, "SIGINT");
Atomics.wait = send;
processTerminal().onInterrupt(() => {
  send();
  setImmediate(() => clearInterval(alive));
});
send();
`;

test.runIf(IS_UNIX)("a Ctrl-C that npm forwards does not count as a second one", () => {
  const { status, signal } = spawnSync(process.execPath, ["--input-type=module", "-e", SCRIPT]);
  expect([status, signal]).toEqual([0, null]);
});
