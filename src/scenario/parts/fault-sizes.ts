import { durationText, percentText } from "../../result/number-text.ts";
import { count } from "../units/unit.ts";

/** The keys that say how strong a fault is. Each kind of fault has some of them. */
interface FaultSize {
  readonly bandwidth?: number | undefined;
  readonly consumers?: number | undefined;
  readonly delay?: number | undefined;
  readonly extraDelay?: number | undefined;
  readonly extraRtt?: number | undefined;
  readonly failures?: number | undefined;
  readonly frozen?: boolean | undefined;
  readonly loss?: number | undefined;
  readonly part?: string | undefined;
  readonly silent?: number | undefined;
  readonly slower?: number | undefined;
}

/** "all calls", "30 % of the calls" */
export const portionText = (share: number, things: string): string =>
  share === 1 ? `all ${things}` : `${percentText(share)} of the ${things}`;

/** Lists the effects that a fault has. */
const effectsText = (effects: readonly (string | false)[]): string =>
  effects.filter((effect) => effect !== false).join(", ") || "no effect";

/** "responds 20 s later", "5 times as slow, 30 % of the calls fail" */
export function grayText({ part, slower, delay = 0, failures = 0, silent = 0, frozen }: FaultSize): string {
  if (frozen) return "frozen";
  if (silent === 1) return "never responds";
  return effectsText([
    slower !== undefined && `${part === undefined ? "" : `${part} `}${slower} times as slow`,
    delay > 0 && `responds ${durationText(delay)} later`,
    failures > 0 && `${portionText(failures, "calls")} fail`,
    silent > 0 && `${portionText(silent, "calls")} get no response`,
  ]);
}

export const degradedCallsText = ({ loss = 0, delay = 0 }: FaultSize): string =>
  effectsText([
    loss > 0 && `${portionText(loss, "calls")} dropped`,
    delay > 0 && `calls take ${durationText(delay)} longer`,
  ]);

export const flappingText = ({ down, up }: { down: number; up: number }): string =>
  `line flaps, ${durationText(down)} down and ${durationText(up)} up`;

export const degradedLineText = ({ bandwidth = 1, loss = 0, extraDelay = 0 }: FaultSize): string =>
  effectsText([
    bandwidth < 1 && `${percentText(bandwidth)} of the bandwidth left`,
    loss > 0 && `${percentText(loss)} packet loss`,
    extraDelay > 0 && `${durationText(extraDelay)} more delay`,
  ]);

export const congestionText = ({ capacity, loss, extraRtt }: FaultSize & { capacity: number }): string =>
  `carrier congested, ${degradedLineText({ bandwidth: capacity, loss, extraDelay: extraRtt })}`;

/** "1 server", or "servers" if all are meant. */
export const serversText = (servers: number): string =>
  servers === 0 ? "servers" : `${count.print(servers)} ${servers === 1 ? "server" : "servers"}`;

/** "consumers stopped", "1 consumer frozen" */
export function consumersText({ consumers, slower, frozen }: FaultSize): string {
  const affected =
    consumers === undefined ? "consumers" : `${count.print(consumers)} consumer${consumers === 1 ? "" : "s"}`;
  if (frozen) return `${affected} frozen`;
  if (slower !== undefined) return `${affected} ${slower} times as slow`;
  return `${affected} ${consumers === undefined ? "stopped" : "killed"}`;
}
