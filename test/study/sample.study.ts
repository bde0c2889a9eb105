import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { filesOf } from "../manual/pages.ts";
import { launch, openPage } from "../report/chromium.ts";
import { press, pressButton, simulated } from "../web/editor/browser.ts";

const SAMPLE = join(ROOT, "reports/sample");

const hongbao = (cwd: string, ...words: string[]) =>
  execFileSync(process.execPath, [join(ROOT, "bin/hongbao.js"), ...words], { cwd });
const temporaryFolder = () => mkdtempSync(join(tmpdir(), "hongbao-sample-"));

/** Keeps a page as a sample, and saves a picture of it. */
async function keep(file: string, name: string, takePicture?: (page: Page) => Promise<unknown>) {
  copyFileSync(file, join(SAMPLE, name));
  const browser = await launch();
  const { page, wrongs } = await openPage(browser, file, { viewport: { width: 1280, height: 900 } });
  await takePicture?.(page);
  await browser.close();
  expect(wrongs).toEqual([]);
}

test("the sample night is the report of `npm start` without “What if”, and its picture shows the charts and the map", async () => {
  const folder = temporaryFolder();
  const demo = ["run", "scenarios/night.yaml", "--beside", "scenarios/unprotected.yaml"];
  hongbao(ROOT, ...demo, "--no-what-if", "--quiet", "--out", folder);
  await keep(join(folder, "report.html"), "night.html", async (page) => {
    const { height = 0, y = 0 } = (await page.locator(".strips").boundingBox()) ?? {};
    const clip = { x: 0, y: 0, width: 1280, height: Math.ceil(y + height) };
    await page.screenshot({ path: join(SAMPLE, "night.png"), clip, fullPage: true });
  });
  rmSync(folder, { recursive: true });
});

test("the sample capacity plan and the picture of its curve are those of the cup final, which needs a purchase", async () => {
  const kept = process.env.HONGBAO_RESULTS;
  const folder = kept === undefined ? temporaryFolder() : join(kept, "capacity");
  cpSync(join(ROOT, "test/study/cup-final.yaml"), join(folder, "cup-final.yaml"));
  // The exit code is 3 if today's limit is only an estimate. The recommended file shows that the purchase has passed its check.
  spawnSync(
    process.execPath,
    [join(ROOT, "bin/hongbao.js"), "capacity", "cup-final.yaml", "--full", "--quiet"],
    {
      cwd: folder,
    },
  );
  const out = join(folder, "reports/cup-final-capacity");
  expect(readdirSync(out)).toContain("cup-final-recommended.yaml");
  await keep(join(out, "report.html"), "capacity.html", (page) =>
    page.locator(".curves figure.large").screenshot({ path: join(SAMPLE, "curve.png") }),
  );
  if (kept === undefined) rmSync(folder, { recursive: true });
}, 7_200_000);

test("the sample of a survey and the picture of its matrix are those of the festival starter", async () => {
  const folder = temporaryFolder();
  hongbao(folder, "init", "festival.yaml", "--festival");
  hongbao(folder, "ask", "festival.yaml", "failures");
  await keep(join(folder, "reports/festival-ask/failures.html"), "failures.html", (page) =>
    page.locator("table.matrix").screenshot({ path: join(ROOT, "docs/tutorials/matrix.png") }),
  );
  rmSync(folder, { recursive: true });
});

test("the sample of a failed check is that of the README's sale", async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, "sale.yaml"), filesOf("README.md")["sale.yaml"] ?? "");
  const command = [join(ROOT, "bin/hongbao.js"), "check", "sale.yaml", "--html", "check.html"];
  expect(spawnSync(process.execPath, command, { cwd: folder }).status).toBe(1);
  await keep(join(folder, "check.html"), "check.html");
  rmSync(folder, { recursive: true });
});

test("the picture of the editor shows the web shop of its tutorial, after the region Main has gone down", async () => {
  const browser = await launch();
  const viewport = { width: 1440, height: 760 };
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
  await page.getByText("Analysing the result").waitFor({ state: "hidden" });
  const picture = await page.screenshot({
    path: join(ROOT, "docs/tutorials/browser.png"),
    clip: { x: 0, y: 0, ...viewport, height: 628 },
  });
  await browser.close();
  expect(picture.length).toBeLessThan(150_000);
});
