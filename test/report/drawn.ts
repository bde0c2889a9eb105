import { page } from "../../src/report/page.ts";
import { renderReport } from "../../src/report/report.ts";
import { viewOf } from "../../src/report/view.ts";
import type { Result } from "../../src/result/result.ts";
import { fixtureResult } from "./fixture.ts";

let gala: { html: string; usedMs: number } | undefined;

/** The page of the fixture's gala, drawn once for all tests that look at it, and the processor's time that it took. */
export function drawnGala(): { html: string; usedMs: number } {
  if (gala !== undefined) return gala;
  const result = fixtureResult();
  const before = process.cpuUsage();
  const html = renderReport(result);
  const { user, system } = process.cpuUsage(before);
  gala = { html, usedMs: (user + system) / 1000 };
  return gala;
}

/** A page without style and scripts. */
export const wordsOf = (result: Result, beside: Parameters<typeof viewOf>[1] = {}): string =>
  page(viewOf(result, beside), { style: "", script: "" }).text;
