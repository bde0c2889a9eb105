import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { filesOf } from "../manual/pages.ts";
import { launch, openPage } from "../report/chromium.ts";
import { press, pressButton, simulated } from "../web/editor/browser.ts";

const SAMPLE = join(ROOT, "reports/sample");

/** Runs a command, and keeps its report as a sample. */
function renew(name: string, ...command: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-sample-"));
  execFileSync(process.execPath, ["bin/hongbao.js", ...command, "--quiet", "--out", folder], { cwd: ROOT });
  const file = join(SAMPLE, name);
  copyFileSync(join(folder, "report.html"), file);
  rmSync(folder, { recursive: true });
  return file;
}

/** Draws the sample report and its picture anew, from the two nights that `npm start` shows, without “What if”. */
test("the sample is the report of `npm start`, and its picture shows the strips and the map", async () => {
  const demo = ["run", "scenarios/night.yaml", "--beside", "scenarios/unprotected.yaml"];
  const file = renew("night.html", ...demo, "--no-what-if");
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

test("the sample of a capacity report is that of the README's command", async () => {
  const file = renew("capacity.html", "capacity", "scenarios/next-gala.yaml");
  const browser = await launch();
  const { wrongs } = await openPage(browser, file, {});
  await browser.close();
  expect(wrongs).toEqual([]);
});

/** Runs a command on a new festival starter, and saves one element of its page as a picture. */
async function renewFromFestival(
  command: readonly string[],
  {
    report,
    selector,
    picture,
    sample,
  }: { report: string; selector: string; picture: string; sample?: string },
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-sample-"));
  for (const words of [["init", "festival.yaml", "--festival"], command])
    execFileSync(process.execPath, [join(ROOT, "bin/hongbao.js"), ...words], { cwd: folder });
  const file = join(folder, "reports", report);
  if (sample !== undefined) copyFileSync(file, join(SAMPLE, sample));
  const browser = await launch();
  const { page, wrongs } = await openPage(browser, file, { viewport: { width: 1280, height: 900 } });
  await page.locator(selector).screenshot({ path: join(ROOT, picture) });
  await browser.close();
  rmSync(folder, { recursive: true });
  expect(wrongs).toEqual([]);
}

test("the sample of a survey and the picture of its matrix are those of the festival starter", () =>
  renewFromFestival(["ask", "festival.yaml", "failures"], {
    report: "festival-ask/failures.html",
    selector: "table.matrix",
    picture: "docs/tutorials/matrix.png",
    sample: "failures.html",
  }));

test("the picture of a capacity curve shows the first budget that the festival starter misses", () =>
  renewFromFestival(["capacity", "festival.yaml"], {
    report: "festival-capacity/report.html",
    selector: ".curves figure.large",
    picture: "reports/sample/curve.png",
  }));

test("the sample of a failed check is that of the README's sale", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-sample-"));
  const file = join(SAMPLE, "check.html");
  writeFileSync(join(folder, "sale.yaml"), filesOf("README.md")["sale.yaml"] ?? "");
  const command = [join(ROOT, "bin/hongbao.js"), "check", "sale.yaml", "--html", file];
  const { status } = spawnSync(process.execPath, command, { cwd: folder });
  rmSync(folder, { recursive: true });
  expect(status).toBe(1);
  const browser = await launch();
  const { wrongs } = await openPage(browser, file, {});
  await browser.close();
  expect(wrongs).toEqual([]);
});

test("the picture of the editor shows the web shop of its tutorial, after the region Main has gone down", async () => {
  const browser = await launch();
  const viewport = { width: 1280, height: 760 };
  const { page } = await openPage(browser, join(ROOT, "dist/browser/open.html"), { viewport });
  await press(page.getByRole("button", { name: "Web shop" }).first());
  await simulated(page);
  for (const name of ["Region", "Replica"]) await pressButton(page, name);
  await simulated(page);
  await press(page.locator('#map [data-part="regions/main"] text').first());
  await pressButton(page, /: down$/);
  await page.locator("#verdict", { hasText: "budgets missed" }).waitFor();
  await simulated(page);
  await page.locator("#note").waitFor({ state: "hidden" });
  const picture = await page.screenshot({
    path: join(ROOT, "docs/tutorials/browser.png"),
    clip: { x: 0, y: 0, ...viewport, height: 628 },
  });
  await browser.close();
  expect(picture.length).toBeLessThan(150_000);
});
