import { greatest, groups } from "d3-array";
import { type Asked, type Changes, faultsOf, msText } from "./answer-runs.ts";
import { DURATION, type Fault, msAt, type Round, sum } from "./figures.ts";

/** The fault or rush that a sentence is about. */
export interface Trouble {
  readonly atMs: number;
  readonly faults: readonly Fault[];
  /** Gives it another duration, and perhaps another start; for no time, it is left out. */
  readonly lasting: (ms: number, atMs?: number, height?: number) => Changes;
}

export const curvesOf = ({ own }: Asked) =>
  Object.entries(own.scenario.resolved.traffic).filter(([, { background }]) => background !== undefined);

/** Words that tell kinds of faults apart. */
const KINDS: Readonly<Record<string, RegExp>> = {
  grayService: /(slow|silent|failing) (service|server|shard)|stays slow|does not respond|fails/,
  grayPartner: /external service|stays slow|does not respond|fails/,
  loseServers: /server outage|are down/,
  restartServers: /deployment/,
  degradeCalls: /calls|degraded network/,
  loseIdc: /data centre/,
  lockTable: /locked/,
};

/** The faults that begin and end together, and that fit these words best. */
function faultsIn({ own }: Asked, all: readonly Fault[], words: string): Fault[] {
  const time = / at (\d\d:\d\d:\d\d)/.exec(words)?.[1];
  const count = Number(/^the (\d+) faults/.exec(words)?.[1]);
  const best = greatest(
    groups(all, (fault) => `${fault.at} ${fault.for}`),
    ([, faults]) => {
      const [{ at, kind, name }] = faults as [Fault];
      return sum([
        4 * Number(time !== undefined && Math.abs(msAt(own, time) - at) < 1000),
        2 * Number(words.includes(`“${name}”`) || faults.length === count),
        Number(KINDS[String(kind)]?.test(words) === true),
        Number(namesPart({ faults: faults.slice(0, 1) }, words)),
      ]);
    },
  );
  return best?.[1] ?? [];
}

/** `duration` varies the first fault; `edge` the faults that its words name, or else the rush, or else a silence. */
export function troubleIn(asked: Asked, words: string): Trouble {
  const { toMs } = asked.own.clock;
  const all = faultsOf(asked).filter(({ at }) => at < toMs);
  const isEdge = asked.answer.question === "edge";
  const faults = isEdge
    ? faultsIn(asked, all, words)
    : all.filter(({ kind }) => kind !== "restartServers").slice(0, 1);
  const rounds = curvesOf(asked).flatMap(([name, curve]) =>
    curve.rounds.map((round, i) => ({ key: `traffic.${name}.rounds.${i}`, ...round })),
  );
  if (faults.length > 0) return ofFaults(asked, faults, isEdge ? all : faults);
  const time = / at (\d\d:\d\d:\d\d)/.exec(words)?.[1];
  const named = rounds.filter(({ at }) => time === undefined || Math.abs(msAt(asked.own, time) - at) < 1000);
  if (named.length > 0) return ofRush(named);
  const part = words.replace(" does not respond", "").split(" ").at(-1) ?? "";
  const target =
    part in (asked.own.scenario.resolved.partners ?? {}) ? "grayPartner, partner" : "grayService, service";
  const lasting = (ms: number, atMs = toMs / 2) =>
    ms === 0
      ? []
      : [`faults=[{kind: ${target}: ${part}, silent: 100%, at: ${msText(atMs)}, for: ${msText(ms)}}]`];
  return { atMs: toMs / 2, faults: [], lasting };
}

/** @param all faults that are left out, apart from the varied ones */
function ofFaults(asked: Asked, faults: readonly Fault[], all: readonly Fault[]): Trouble {
  const firstMs = faults[0]?.at ?? 0;
  const lasting = (ms: number, atMs = firstMs) =>
    all.flatMap((fault) => {
      const key = `faults.${faultsOf(asked).indexOf(fault)}`;
      return ms === 0 || !faults.includes(fault)
        ? [`${key}.off=true`]
        : [`${key}.at=${msText(atMs)}`, `${key}.for=${msText(ms)}`];
    });
  return { atMs: firstMs, faults, lasting };
}

function ofRush(rounds: readonly (Round & { readonly key: string })[]): Trouble {
  const firstMs = Math.min(...rounds.map(({ at }) => at));
  const lastsMs = Math.max(...rounds.map(({ at, frames }) => at + (frames.at(-1)?.after ?? 0))) - firstMs;
  const lasting = (ms: number, atMs = firstMs, height = 1) =>
    rounds.flatMap(({ key, at, frames }) => {
      const stretched = (time: number) => (time * (ms || lastsMs)) / lastsMs;
      const texts = frames.map(
        ({ after, rate }) => `{after: ${msText(stretched(after))}, rate: ${ms === 0 ? 0 : height * rate}/s}`,
      );
      return [`${key}.at=${msText(atMs + stretched(at - firstMs))}`, `${key}.frames=[${texts}]`];
    });
  return { atMs: firstMs, faults: [], lasting };
}

/** Whether the words for a single fault name the part that it hits. */
export const namesPart = ({ faults }: Pick<Trouble, "faults">, words: string): boolean =>
  faults.length !== 1 ||
  faults.every(({ partner, service, queue, from, idc }) =>
    words.includes(String(partner ?? service ?? queue ?? from ?? idc)),
  );

/** "if bank stays slow for 8 s", with the words for the trouble and the duration. */
export const LASTING = `if (.+?) (?:for|lasts?) (?:up to |only )?${DURATION}`;
