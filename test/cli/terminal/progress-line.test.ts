import { expect, test } from "vitest";
import { ProgressLine } from "../../../src/cli/terminal/progress-line.ts";
import { fakeTerminal } from "../fake-terminal.ts";

test("if stderr is not a terminal, progress is a plain line at most every ten seconds", () => {
  const terminal = fakeTerminal();
  const progress = new ProgressLine(terminal);
  for (let second = 1; second <= 35; second++) {
    terminal.nowMs = second * 1000;
    progress.update({ clock: "22:30:00", share: second / 40, events: second * 1e6 });
  }
  progress.note("writing");
  progress.end();
  expect(terminal.printed.stderr).toBe(
    [
      "22:30:00  25 %  1 M events/s  ETA 30 s",
      "22:30:00  50 %  1 M events/s  ETA 20 s",
      "22:30:00  75 %  1 M events/s  ETA 10 s",
      "",
    ].join("\n"),
  );
});

test("on a terminal, progress rewrites one line and erases it at the end", () => {
  const terminal = fakeTerminal({ isTerminal: true });
  const progress = new ProgressLine(terminal);
  terminal.nowMs = 1000;
  progress.update({ clock: "20:10:00", share: 0.1, events: 2e6 });
  progress.note("writing the report");
  progress.end();
  expect(terminal.printed.stderr).toBe(
    "\r\u001b[2K20:10:00  10 %  2 M events/s  ETA 9 s\r\u001b[2Kwriting the report\r\u001b[2K",
  );
});

test("on a terminal, progress is printed at most ten times a second", () => {
  const terminal = fakeTerminal({ isTerminal: true });
  const progress = new ProgressLine(terminal);
  for (terminal.nowMs = 0; terminal.nowMs < 1000; terminal.nowMs++)
    progress.update({ clock: "20:10:00", share: 0.1, events: 1 });
  // The first after a tenth of a second.
  expect(terminal.printed.stderr.split("\r").length - 1).toBe(9);
});

test("Progress never shows NaN or Infinity, even when no simulated time has passed.", () => {
  const terminal = fakeTerminal({ isTerminal: true });
  const progress = new ProgressLine(terminal);
  terminal.nowMs = 200;
  progress.update({ clock: "20:00:00", share: 0, events: 0 });
  terminal.nowMs = 400;
  progress.update({ clock: "20:00:00", share: 1, events: 10 });
  expect(terminal.printed.stderr).toContain("20:00:00  0 %");
  expect(terminal.printed.stderr).toContain("20:00:00  100 %");
  expect(terminal.printed.stderr).not.toMatch(/NaN|Infinity/);
});

test("without a known total, progress shows no remaining time", () => {
  const terminal = fakeTerminal();
  const progress = new ProgressLine(terminal);
  terminal.nowMs = 10_000;
  progress.update({ clock: "3 runs done, 1 running", events: 1e7 });
  expect(terminal.printed.stderr).toBe("3 runs done, 1 running  1 M events/s\n");
});
