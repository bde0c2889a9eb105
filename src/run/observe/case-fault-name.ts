/** Faults in the names of JUnit cases. These words never change; readers see those of `scenario/parts/faults.ts`. */
import { durationText } from "../../result/number-text.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { count, share } from "../../scenario/units/unit.ts";

/** The fault that a budget names, in quotes. A fault without a name is named by its kind, and described. */
export function caseFaultName({ faults }: Scenario, named: string): string {
  const unnamed = faults.find(({ name, kind }) => name === undefined && kind === named);
  return `"${unnamed === undefined ? named : description(unnamed)}"`;
}

const FIXED = {
  cutLine: "line cut",
  flapLine: "line flaps",
  degradeLine: "line degraded",
  partitionRegions: "regions apart",
  cutOffCampus: "campus cut off",
  cutCampuses: "campuses apart",
  crashReplica: "replica crashed",
  graySet: "set degraded",
  congestCarrier: "carrier congested",
  loseEntry: "carrier's entry lost",
  loseMessages: "messages lost",
  duplicateMessages: "messages redelivered",
  loseIdc: "data centre lost",
  isolateCampus: "data centre isolated",
  loseRegion: "region lost",
};

function description(fault: Fault): string {
  switch (fault.kind) {
    case "setDatabaseDown":
      return fault.hangs ? "database hangs" : "database down";
    case "slowDatabase":
      return `database ${fault.factor} times as slow`;
    case "grayPartner":
      return grayPartner(fault);
    case "grayService":
      return grayService(fault);
    case "loseServers": {
      const servers = fault.servers ?? (fault.replica ? 1 : 0);
      return `${fault.in === undefined ? counted(servers || undefined, "server") : `instance in ${fault.in}`} lost`;
    }
    case "restartServers":
      if (fault.batches === undefined) return "rolling update";
      return `restarted in ${fault.batches} ${fault.batches === 1 ? "batch" : "batches"}`;
    case "degradeCalls":
      if (!fault.loss) return `calls take ${durationText(fault.delay ?? 0)} longer`;
      return fault.delay ? "calls lost or late" : `${share.print(fault.loss)} of the calls lost`;
    case "lockTable":
      return fault.work === undefined ? "all tables locked" : `table for “${fault.work}” locked`;
    case "loseCallCache":
      return `${share.print(fault.share)} of its cache lost`;
    case "slowReplicas":
      if (fault.factor !== undefined) return `replicas ${fault.factor} times as slow`;
      return `replicas ${durationText(fault.lag ?? 0)} behind`;
    case "partitionReplicas":
      return `${fault.replicas.length === 1 ? "replica" : "replicas"} ${fault.replicas.join(", ")} cut off`;
    case "loseCache":
      return { first: "cache lost", backup: "backup cache lost", both: "caches lost" }[fault.tier];
    case "stopConsumers":
      return `${counted(fault.consumers, "consumer")} ${consumerState(fault)}`;
    case "loseBroker":
      return `broker ${fault.broker} ${fault.hangs ? "hangs" : "lost"}`;
    default:
      return FIXED[fault.kind];
  }
}

type FaultOf<Kind> = Extract<Fault, { kind: Kind }>;

const counted = (number: number | undefined, noun: string): string =>
  number === undefined ? `${noun}s` : `${count.print(number)} ${noun}${number === 1 ? "" : "s"}`;

const calls = (part: number): string => (part === 1 ? "calls" : `${share.print(part)} of the calls`);

function grayPartner({ slower, failures = 0, delay = 0, silent = 0 }: FaultOf<"grayPartner">): string {
  if (silent > 0) return silent === 1 ? "never answers" : `${calls(silent)} get no answer`;
  if (failures > 0)
    return delay === 0 && slower === undefined ? `${calls(failures)} fail` : "calls fail or take long";
  return slower === undefined ? `answers ${durationText(delay)} later` : `${slower} times as slow`;
}

function grayService({
  part,
  slower,
  delay,
  failures = 0,
  silent = 0,
  frozen,
}: FaultOf<"grayService">): string {
  if (frozen) return "stands still";
  if (silent === 1) return "never answers";
  if (slower !== undefined) return `${part === undefined ? "" : `${part} `}${slower} times as slow`;
  if (delay !== undefined) return `answers ${durationText(delay)} later`;
  return silent > 0 ? `${calls(silent)} get no answer` : `${calls(failures)} fail`;
}

function consumerState({ consumers, slower, frozen }: FaultOf<"stopConsumers">): string {
  if (frozen) return "frozen";
  if (slower !== undefined) return `${slower} times as slow`;
  return consumers === undefined ? "stopped" : "killed";
}
