import type { FiringAlert } from "../../../analysis/ask/alerts/firing.ts";

/*
 * The page's requests to its server, relative to the page's own address:
 *
 * GET file      the text, and its `etag`. `x-read-only` is set if the text is not in UTF-8. 404: the file is gone. 423: it cannot be read.
 * PUT file      replaces the text that `if-match` names. 412: the file has changed since. 409, 413, 423: it cannot be written.
 * GET others    the files that the saved text extends or measures: a list of OtherFile
 * GET others/0  the content of the first of them
 * POST alerts   the alerts that fire in a rehearsal: for a RehearsedRun, a list of FiringAlert. 404: the server knows no rules.
 *
 * The body of an error is a sentence for people. Pages poll `file` and `others`: a stream of events would hold one of the six connections
 * that a browser has for all tabs.
 */

/** The texts of a rehearsal so far, and of the same system before anything breaks. */
export interface RehearsedRun {
  readonly text: string;
  readonly healthy: string;
}

/** A file that a scenario extends or measures. */
export interface OtherFile {
  /** Its path from the folder of the scenario. */
  readonly name: string;
  /** Changes whenever the file changes. */
  readonly stamp: string;
  /** Why it cannot be read: "does not exist". */
  readonly why?: string;
}

/** The alerts that fire in a rehearsal; undefined if the server knows no rules. */
export async function fetchAlerts(run: RehearsedRun): Promise<FiringAlert[] | undefined> {
  const response = await fetch("alerts", { method: "POST", body: JSON.stringify(run) });
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as FiringAlert[];
}
