import { durationText, percentText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";

/** The kinds of conditions, with words that fit after "if". */
const WORDS = {
  agrees: (partner: string) => `${partner} agrees to a higher limit`,
  takesConnections: (part: string) => `${part} can take that many connections`,
  hasMemory: (service: string) => `${service} has the memory for that many connections`,
  hasSpareCpu: (service: string) => `${service} has CPU time to spare`,
  canBeSpread: (service: string) => `the work of ${service} can be spread over replicas or shards`,
  isStateless: (service: string) => `both servers of ${service} can handle any call`,
  hasRoomToSurge: (service: string) => `${service} can run one extra server during the update`,
  mayBlockMore: (from: string, to: string) => `you accept that a slow ${to} blocks more threads of ${from}`,

  noSlower: (part: string) => `${part} gets no slower than in this fault`,
  neverSlow: (parts: readonly string[]) =>
    `${listText(parts)} never ${parts.length === 1 ? "gets" : "get"} slow`,
  failsBriefly: (part: string) => `${part} fails only briefly, or only for a few calls`,
  bearsRetries: (part: string) => `more calls do not make ${part} fail more often`,
  isIdempotent: (part: string) => `calls to ${part} are idempotent`,
  bearsHedges: (part: string) => `it is safe to send a call to ${part} twice`,
  canReplace: (spare: string, part: string) => `${spare} can replace ${part}`,

  mayLackCall: (callers: string, to: string) => `${callers} may respond without ${to} (or with stale data)`,
  mayLackShard: (callers: string) =>
    `${callers} may respond without the unavailable data (or with stale data)`,
  mayLackPart: (service: string, part: string) => `${service} may respond without “${part}”`,
  hasOlderAnswer: (callers: string, to: string) =>
    `calls to ${to} only read, and ${callers} always has an earlier response to reuse`,
  isCacheable: (share: number, callers: string, to: string) =>
    `${percentText(share)} of the calls from ${callers} to ${to} ask for popular data, which may be a few minutes stale`,
  hasCacheServer: () => "you can run a cache server",
  mayReorder: () => "the messages of one customer may be handled in any order",
  mayStayReserved: (item: string, ms: number) => `unpaid ${item} may stay reserved for ${durationText(ms)}`,

  mattersLess: (step: string) => `“${step}” requests matter less than the others`,
  peopleWait: (ms: number) => `users accept a wait of up to ${durationText(ms)} (no budget counts this wait)`,
  controlsApp: () => "you can change how clients retry",
  controlsTiming: () => "you control when these requests are sent",
  canBeMoved: () => "these requests can be blocked, or moved to a quiet time of day",
  mayTakeLonger: () => "this job may take longer",

  isNoticed: (ms: number) => `somebody notices within ${durationText(ms)} that the consumers have stopped`,
  isMovedAtOnce: (line: string) => `operators react as soon as ${line} loses messages`,
  isOwnChange: (part: string) => `your team changed “${part}”`,
  shorterLock: () => "the lock can be shortened, as in an online schema change",
  hasDataInOtherRegion: () => "the other region has a current, writable copy of the data",
  hasSecondCable: (line: string) =>
    `the new line has its own cable, which does not fail together with ${line}`,
  mayCreateTwice: () => "it does no damage if both sets store the new data",
  canApplyFaster: () => "the replicas can be that fast, for example by applying writes in parallel",
  canRebuildMessages: () => "lost messages can be rebuilt from stored records",
  mayCommitAlone: (database: string) => `${database} may acknowledge writes that no replica has`,
  fastFailover: () => "the failover can be that fast",
  fastDatabaseFailover: () =>
    "the database can fail over that fast, and a brief stall does not trigger a needless failover",
};

type Subjects = { [Kind in keyof typeof WORDS]: Parameters<(typeof WORDS)[Kind]> };

interface Clause<Kind extends keyof Subjects = keyof Subjects> {
  readonly kind: Kind;
  readonly about: Subjects[Kind];
}

/** What must be true for a change to have no drawback, and the scenario does not say. It has at least one clause. */
export type Condition = readonly Clause[];

export const onlyIf = <Kind extends keyof Subjects>(kind: Kind, ...about: Subjects[Kind]): Condition => [
  { kind, about },
];

/** Whether a change works only with a copy of the data in another region, which the scenario does not describe. */
export const assumesRemoteData = (condition: readonly { readonly kind: string }[] = []): boolean =>
  condition.some(({ kind }) => kind === ("hasDataInOtherRegion" satisfies keyof Subjects));

const HARDWARE: readonly (keyof Subjects)[] = ["hasSecondCable", "hasDataInOtherRegion", "hasCacheServer"];

/** Whether a change needs a line or servers that the scenario does not have. */
export const needsHardware = (condition: Condition = []): boolean =>
  condition.some(({ kind }) => HARDWARE.includes(kind));

export const isSameCondition = (a: Condition | undefined, b: Condition | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** The clauses of several conditions, each once; undefined without any. */
export function allOf(...conditions: (Condition | undefined)[]): Condition | undefined {
  const clauses = new Map(
    conditions.flatMap((one) => one ?? []).map((clause) => [JSON.stringify(clause), clause]),
  );
  return clauses.size === 0 ? undefined : [...clauses.values()];
}

export function clauseText<Kind extends keyof Subjects>({ kind, about }: Clause<Kind>): string {
  const words: { [Each in keyof Subjects]: (...about: Subjects[Each]) => string } = WORDS;
  return words[kind](...about);
}

export const conditionText = (condition: Condition): string => condition.map(clauseText).join(", and ");
