import { callId, isSelfOrPlaced } from "../../result/component-id.ts";
import { REPORTED_SHARE_MIN } from "../../result/derived/loss-windows.ts";
import { isJsonRecord, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";

/** A call whose caller answers without it if it fails. */
interface OptionalCall {
  readonly caller: string;
  readonly to: string;
}

/** All optional calls, in the scenario's order. */
export function optionalCalls(result: Result): OptionalCall[] {
  const services = scenarioValue(result, "services");
  return Object.entries(isJsonRecord(services) ? services : {}).flatMap(([caller, service]) =>
    Object.entries(isJsonRecord(service) && isJsonRecord(service.calls) ? service.calls : {}).flatMap(
      ([to, terms]) => (isJsonRecord(terms) && terms.whenFailed === "goOn" ? [{ caller, to }] : []),
    ),
  );
}

/** When calls between two services failed, in any region. */
export function failuresOf(
  { series }: Result,
  { caller, to }: OptionalCall,
  shareMin: number = REPORTED_SHARE_MIN,
): Span[] {
  const { fromMs, partWindowMs, parts } = series;
  const call = callId(caller, to);
  const all = Object.entries(parts.calls ?? {}).filter(([part]) => isSelfOrPlaced(part, call));
  return all.flatMap(([, { failShare = [] }]) =>
    failShare.flatMap((share, window) => {
      const atMs = fromMs + window * partWindowMs;
      const toMs = atMs + partWindowMs;
      return (share ?? 0) > shareMin ? [{ fromMs: atMs, toMs }] : [];
    }),
  );
}
