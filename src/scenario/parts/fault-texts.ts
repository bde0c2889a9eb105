/** Short texts of faults, which follow the name of their component. */
import { type FaultKeys, faultSize, timesSlower } from "../../result/text/fault-size.ts";
import { count } from "../units/unit.ts";

/** The text of a fault that its size describes. */
export const faultSizeText = (fault: FaultKeys): string => faultSize(fault) || "no effect";

export function grayText(fault: FaultKeys): string {
  if (fault.frozen) return "frozen";
  return fault.silent === 1 ? "never responds" : faultSizeText(fault);
}

export const flappingText = (fault: FaultKeys): string => `line flaps, ${faultSizeText(fault)}`;

export const congestionText = (fault: FaultKeys): string => `carrier congested, ${faultSizeText(fault)}`;

/** "1 server", or "servers" if all are meant. */
export const serversText = (servers: number): string =>
  servers === 0 ? "servers" : `${count.print(servers)} ${servers === 1 ? "server" : "servers"}`;

interface ConsumerFault {
  readonly consumers?: number | undefined;
  readonly frozen?: boolean | undefined;
  readonly slower?: number | undefined;
}

/** "consumers stopped", "1 consumer frozen" */
export function consumersText({ consumers, slower, frozen }: ConsumerFault): string {
  const affected =
    consumers === undefined ? "consumers" : `${count.print(consumers)} consumer${consumers === 1 ? "" : "s"}`;
  if (frozen) return `${affected} frozen`;
  if (slower !== undefined) return `${affected} ${timesSlower(slower)}`;
  return `${affected} ${consumers === undefined ? "stopped" : "killed"}`;
}
