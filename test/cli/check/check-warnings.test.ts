import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const HEAD = "version: 1\nname: shop\ndefaults: neutral\nrun: {to: 60s, drain: 5s, scale: 1/1}";

const steady = (rate: string) => `{background: [{from: 0s, to: 60s, rate: ${rate}}]}`;

test("A check that passes says so if all answers were degraded.", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-caveat-"));
  const checked = async (failures: string) => {
    const file = join(folder, "shop.yaml");
    const terminal = fakeTerminal();
    writeFileSync(
      file,
      `${HEAD}
traffic: {page: ${steady("20/s")}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, does: [call: ads], calls: {ads: {whenFailed: goOn}}}}
partners: {ads: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: ads, failures: ${failures}, at: 0s}]
budgets: [{id: up, figure: availability, min: 90%}]`,
    );
    expect(await main(["check", file, "--workers", "1"], terminal)).toBe(0);
    return terminal.printed.stdout;
  };
  try {
    expect(await checked("100%")).toContain("warning[degraded]");
    expect(await checked("10%")).not.toMatch(/degraded/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
