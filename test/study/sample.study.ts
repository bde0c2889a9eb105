import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { launch, openPage } from "../report/chromium.ts";

const SAMPLE = join(ROOT, "reports/sample");

/** Draws the sample report and its picture anew, from the two nights that `npm start` shows, and copies the page of `hongbao open`. */
test("the sample is the report of `npm start`, and its picture shows the strips and the map", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-sample-"));
  const nights = ["scenarios/night.yaml", "--beside", "scenarios/unprotected.yaml"];
  execFileSync(process.execPath, ["bin/hongbao.js", "run", ...nights, "--quiet", "--out", folder], {
    cwd: ROOT,
  });
  const file = join(SAMPLE, "night.html");
  copyFileSync(join(folder, "report.html"), file);
  copyFileSync(join(ROOT, "dist/browser/open.html"), join(SAMPLE, "open.html"));
  rmSync(folder, { recursive: true });
  const browser = await launch();
  const { page, wrongs } = await openPage(browser, file, { viewport: { width: 1280, height: 900 } });
  const { height = 0, y = 0 } = (await page.locator(".strips").boundingBox()) ?? {};
  await page.screenshot({
    path: join(SAMPLE, "night.png"),
    clip: { x: 0, y: 0, width: 1280, height: Math.ceil(y + height) },
    fullPage: true,
  });
  await browser.close();
  expect(wrongs).toEqual([]);
});
