import { type Asked, type Changes, faultsOf, msText } from "./answer-runs.ts";
import type { Fault, Round } from "./figures.ts";

/** The fault or rush that a sentence is about. */
export interface Trouble {
  readonly atMs: number;
  readonly faults: readonly Fault[];
  /** Gives it another duration, and perhaps another start; for no time, it is left out. */
  readonly lasting: (ms: number, atMs?: number, height?: number) => Changes;
}

export const curvesOf = ({ own }: Asked) =>
  Object.entries(own.scenario.resolved.traffic).filter(([, { background }]) => background !== undefined);

/** `duration` varies the first fault; `edge` all faults, or else the rush, or else a silence that its words name. */
export function troubleIn(asked: Asked, words: string): Trouble {
  const { toMs } = asked.own.clock;
  const all = faultsOf(asked).filter(({ at }) => at < toMs);
  const faults =
    asked.answer.question === "edge" ? all : all.filter(({ kind }) => kind !== "restartServers").slice(0, 1);
  const rounds = curvesOf(asked).flatMap(([name, curve]) =>
    curve.rounds.map((round, i) => ({ key: `traffic.${name}.rounds.${i}`, ...round })),
  );
  if (faults.length > 0) return ofFaults(asked, faults);
  if (rounds.length > 0) return ofRush(rounds);
  const part = words.split(" ").at(-1) ?? "";
  const target =
    part in (asked.own.scenario.resolved.partners ?? {}) ? "grayPartner, partner" : "grayService, service";
  const lasting = (ms: number, atMs = toMs / 2) =>
    ms === 0
      ? []
      : [`faults=[{kind: ${target}: ${part}, silent: 100%, at: ${msText(atMs)}, for: ${msText(ms)}}]`];
  return { atMs: toMs / 2, faults: [], lasting };
}

function ofFaults(asked: Asked, faults: readonly Fault[]): Trouble {
  const endOf = ({ at, for: lasts }: Fault) => (lasts === undefined ? asked.own.clock.toMs : at + lasts);
  const firstMs = Math.min(...faults.map(({ at }) => at));
  const lastsMs = Math.max(...faults.map(endOf)) - firstMs;
  const lasting = (ms: number, atMs = firstMs) =>
    faults.flatMap((fault) => {
      const key = `faults.${faultsOf(asked).indexOf(fault)}`;
      const [after, lasts] = [fault.at - firstMs, endOf(fault) - fault.at].map(
        (time) => (time * ms) / lastsMs,
      ) as [number, number];
      return ms === 0
        ? [`${key}.off=true`]
        : [`${key}.at=${msText(atMs + after)}`, `${key}.for=${msText(lasts)}`];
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
export const namesPart = ({ faults }: Trouble, words: string): boolean =>
  faults.length !== 1 ||
  faults.every(({ partner, service, queue, from }) =>
    words.includes(String(partner ?? service ?? queue ?? from)),
  );
