import type { Result } from "../result/result.ts";
import { readAssets, readWhatIf } from "./assets.ts";
import { drawReport, type ReportExtras } from "./draw-report.ts";

export type { ReportExtras };

/**
 * The result as one HTML file that needs nothing else: no network, no font, no script to be readable.
 * The same results give the same bytes, whatever the time zone, the locale or the machine.
 *
 * Loading this module loads vega (0.2 s): import it only when a report is wanted.
 */
export function renderReport(result: Result, extras: ReportExtras = {}): string {
  const whatIf = extras.whatIf === true && extras.before === undefined ? readWhatIf() : undefined;
  return drawReport(result, extras, { ...readAssets(), ...(whatIf === undefined ? {} : { whatIf }) });
}
