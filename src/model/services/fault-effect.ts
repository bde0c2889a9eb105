/** Effect of a fault on a server or a partner. */
export interface FaultEffect {
  /** Factor on the duration of all work, and delay added to each answer [ms]. */
  slower: number;
  delayMs: number;
  /** Shares of the calls that fail at once, and that get no answer. */
  failShare: number;
  silentShare: number;
  /** Whether the server is frozen: it does its tasks later. */
  frozen?: boolean | undefined;
  /** The part of a service's work that is slower; default: all work. */
  part?: string | undefined;
}

/** Total effect of simultaneous faults. */
export function combinedEffect(effects: readonly FaultEffect[]): FaultEffect {
  const sum = (pick: (effect: FaultEffect) => number) =>
    effects.reduce((total, fault) => total + pick(fault), 0);
  return {
    slower: effects.reduce((product, { slower }) => product * slower, 1),
    delayMs: sum(({ delayMs }) => delayMs),
    failShare: sum(({ failShare }) => failShare),
    silentShare: sum(({ silentShare }) => silentShare),
  };
}

/** Effects of faults whose times are known in advance. */
export class FaultSchedule {
  private readonly all: { effect: FaultEffect; fromMs: number; untilMs: number }[] = [];
  /** Total effect between two changes, and when it begins and ends [ms]. */
  private present = combinedEffect([]);
  private presentFromMs = Number.NEGATIVE_INFINITY;
  private presentUntilMs = Number.POSITIVE_INFINITY;

  add(effect: FaultEffect, fromMs: number, untilMs: number): void {
    this.all.push({ effect, fromMs, untilMs });
    this.moveTo(this.presentFromMs);
  }

  at(ms: number): FaultEffect {
    if (ms < this.presentFromMs || ms >= this.presentUntilMs) this.moveTo(ms);
    return this.present;
  }

  /** When the total effect changes next after ms [ms]; Infinity if it never does. */
  nextChangeMs(ms: number): number {
    this.at(ms);
    return this.presentUntilMs;
  }

  private moveTo(ms: number): void {
    const { all } = this;
    this.present = combinedEffect(
      all.filter(({ fromMs, untilMs }) => fromMs <= ms && ms < untilMs).map(({ effect }) => effect),
    );
    const changes = all.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]);
    this.presentFromMs = Math.max(Number.NEGATIVE_INFINITY, ...changes.filter((atMs) => atMs <= ms));
    this.presentUntilMs = Math.min(Number.POSITIVE_INFINITY, ...changes.filter((atMs) => atMs > ms));
  }
}
