import { withoutPlace } from "../../result/component-id.ts";
import type { Incident, Result } from "../../result/result.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { partLabel } from "../first-screen/words.ts";

/** "no request needed the database during its fault": goals that were met say nothing about the fault of a part that nobody uses. */
export function idleFaultText(result: Result): Sentence | undefined {
  const idle = result.incidents?.find((fault) => isOfIdleDatabase(fault) || isOfIdleService(result, fault));
  return (
    idle &&
    msg`no request needed ${{ name: partLabel(result, idle.part).replace(/^database$/, "the database") }} during its fault`
  );
}

const isOfIdleDatabase = ({ part, blast }: Incident): boolean =>
  /^set-\d+/.test(part) && blast != null && blast.inside.requests + blast.outside.requests === 0;

/** A service that got no call in the window before its fault either. Otherwise the fault may be why callers avoid it. */
function isOfIdleService({ series, clock }: Result, { part, atMs, untilMs }: Incident): boolean {
  const windowOf = (ms: number) => (ms - series.fromMs) / series.partWindowMs;
  const from = Math.floor(windowOf(atMs)) - 1;
  const to = Math.ceil(windowOf(untilMs ?? clock.toMs));
  const own = Object.entries(series.parts.services ?? {}).filter(([name]) => withoutPlace(name) === part);
  return (
    from >= 0 &&
    own.length > 0 &&
    own.every(([, { callsRps = [] }]) => callsRps.slice(from, to).every((rate) => rate === 0))
  );
}
