import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { text } from "node:stream/consumers";

const documentOf = (formats: string): RegExp => new RegExp(`^\\{\\s*"format":\\s*"hongbao-(?:${formats})"`);

/** A page whose title ends in one of these kinds. */
const pageOf = (kinds: string): RegExp =>
  new RegExp(`^<!doctype html>.*? · hongbao (?:${kinds})</title>`, "s");

/** `run`, `ask` and `compare` all draw the report of a run. Its sections tell them apart. */
const reportWith = (section: string): RegExp =>
  new RegExp(`^<!doctype html>.*? · hongbao</title>.*<section id="${section}"`, "s");

const OF_RUN = [
  documentOf("result|lab-result|measured"),
  /^<!doctype html>.*? · hongbao<\/title>(?!.*<section id="asked")/s,
  pageOf("lab"),
  /^# .*\r?\n\r?\n## Result\r?\n/,
  // The headers of tables over time, of totals, of events, and of labs.
  /^clock,(?:fromMs \[ms\]|atMs \[ms\]|part,text),|^from \[m?s\],(?:to \[ms\]|of),/,
  /^(?:[a-z ]+,)?figure,unit,(?:value|estimate|exact)\b|^figure,value\r?\n(?:\w+ \[|violation)/,
  /^(?:gives,heldMs|answeredAtOnce,from|part,kind,from clock|step,requests \[count\]|replication,request,)/,
];

const SWEEP_TABLE = /^point,.*,(?:runs,runs done|seed,status,message)\b/;
const OF_SWEEP = [documentOf("sweep|sweep-plan"), pageOf("sweep"), SWEEP_TABLE];

const OF_VERDICTS = [
  /^(?:<\?xml[^>]*>)?\s*<testsuite/,
  /^(?:# (?:hongbao(?: check| compare|: no verdict)|Verdicts on the change)\r?\n|(?:(?:\d+ scenarios?, |Not checked).*\s+)*## [✓✗?!] .* in `)/,
  pageOf("check|comparison"),
  reportWith("changes"),
];

/** How the files of each command begin, including those of earlier versions. */
const SIGNATURES: Readonly<Record<string, readonly RegExp[]>> = {
  run: OF_RUN,
  report: OF_RUN,
  ask: [
    documentOf("answer"),
    pageOf("ask|simulated failures"),
    reportWith("asked"),
    /^failure,label,verdict,/,
  ],
  capacity: [
    documentOf("capacity|mix"),
    pageOf("capacity|capacity, not finished"),
    SWEEP_TABLE,
    /^component,resource,place,unit,needs,/,
  ],
  sweep: OF_SWEEP,
  merge: OF_SWEEP,
  fit: [pageOf("test of the model")],
  trace: [/^\{\s*"traceEvents":.*"otherData":/s],
  check: OF_VERDICTS,
  compare: OF_VERDICTS,
  baseline: [documentOf("baseline"), ...OF_VERDICTS],
};

/** Every page and trace is smaller. Results and tables may be larger, but their first line is enough [bytes]. */
const READ_MAX = 50_000_000;

/** Whether a file has content that no command of this kind wrote. */
export async function isForeign(path: string, command: string): Promise<boolean> {
  const status = await stat(path).catch(() => undefined);
  if (!status?.isFile() || status.size === 0) return false;
  const content = await text(createReadStream(path, { end: READ_MAX })).catch(() => "");
  return !SIGNATURES[command]?.some((signature) => signature.test(content));
}
