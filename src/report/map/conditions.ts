import { endsOf } from "../../answer/findings/moments/moment.ts";
import { endMsOf } from "../../result/end-of-fault.ts";
import { withFacts } from "../../result/event-facts.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { BUILT_IN_DATABASE, type MapPart } from "./parts.ts";

/** Copies that are further behind show old data to users [ms]. */
const LAG_MIN_MS = 1000;
/** Messages that wait for longer are late [ms]. */
const LATE_MIN_MS = 5000;

interface Condition extends Span {
  readonly text: string;
}

const seconds = (ms: number): string => durationText(1000 * Math.round(ms / 1000));

/** What was wrong with the parts of a system, and when: faults, masked sets, copies that lag behind, late messages. */
export class Conditions {
  readonly #result: Pick<Result, "series" | "timeline">;
  /** By the name of the part. */
  readonly #faults = new Map<string, Condition[]>();
  readonly #masks = new Map<string, Condition[]>();
  /** The copies of each set. */
  readonly #copies = new Map<string, string[]>();

  /** @param serversOf words for a fault that hit only some servers. Its own text would read as that of the whole service */
  constructor(
    result: Pick<Result, "series" | "timeline" | "incidents">,
    serversOf: (incident: NonNullable<Result["incidents"]>[number]) => string | undefined = () => undefined,
  ) {
    this.#result = result;
    const add = <T>(map: Map<string, T[]>, key: string, value: T): void => {
      const known = map.get(key);
      if (known === undefined) map.set(key, [value]);
      else known.push(value);
    };
    const names = Object.keys(result.series.parts.services ?? {});
    const services = new Set(names.map((name) => name.replace(/:.*/, "")));
    const ends = new Map<string, number[]>();
    for (const { kind, part, atMs } of result.timeline) if (kind === "unmask") add(ends, part, atMs);
    for (const { kind, part, atMs, untilMs, text, openedBy } of result.timeline.map(withFacts)) {
      if (kind === "fault") {
        // The reason, "line cut (fibre broken)", is in the table of faults. A fault may name several parts: "set-01, set-02".
        const incident = result.incidents?.find(
          (one) => one.part === part && one.atMs === atMs && one.text === text,
        );
        const fault = {
          fromMs: atMs,
          toMs: endMsOf(result, { part, atMs, untilMs }) ?? Infinity,
          text: (incident && serversOf(incident)) ?? text.replace(/ \([^()]*\)$/, ""),
        };
        for (const name of part.split(", ")) add(this.#faults, name, fault);
      }
      // Calls that a breaker stops count as failed, although the called part may be well.
      if (openedBy !== undefined && part.includes(" > ")) {
        const end = result.timeline.find(
          (other) => other.kind === kind && other.part === part && other.atMs > atMs,
        );
        add(this.#faults, endsOf(part).at(-1) ?? "", {
          fromMs: atMs,
          toMs: end?.atMs ?? Infinity,
          text: "breaker open",
        });
      }
      // Of all actions, only a mask by hand is about a set.
      if (kind !== "mask" && !(kind === "action" && part.startsWith("set-"))) continue;
      // In older results a mask has no end.
      const toMs = untilMs ?? ends.get(part)?.find((ms) => ms > atMs) ?? Infinity;
      // The servers of a service are masked one by one.
      const masked = services.has(part) ? "server taken out" : `${part} masked`;
      add(this.#masks, part, { fromMs: atMs, toMs, text: masked });
    }
    for (const name of Object.keys(result.series.parts.replicas ?? {}))
      add(this.#copies, name.slice(0, name.lastIndexOf("/")), name);
  }

  isMasked = (part: string, span: Span): boolean => this.#during(this.#masks, [part], span).length > 0;

  /** Whether copies of a set are so far behind that users see old data. */
  isLagging = (set: string, span: Span): boolean => this.#lagMs(set, span) >= LAG_MIN_MS;

  /** Texts for what is wrong with a part: "set-07 masked", "copies 15 s late", "line cut". */
  of({ id, name, kind, members = [] }: MapPart, span: Span): string[] {
    const sets =
      id === BUILT_IN_DATABASE
        ? Object.keys(this.#result.series.parts.sets ?? {})
        : kind === "campus"
          ? members
          : [];
    const parts = [...new Set([id, name, ...members, ...sets])];
    const masks = [...new Set(this.#during(this.#masks, parts, span).map(({ text }) => text))];
    const lagMs = sets.reduce((most, set) => Math.max(most, this.#lagMs(set, span)), 0);
    const faults = this.#during(this.#faults, [...parts, ...(sets.length > 0 ? ["all sets"] : [])], span);
    const lateMs = kind === "queue" ? this.#lateMs(name, span) : 0;
    const broken = [...new Set(faults.map(({ text }) => text))];
    // A balancer takes the servers of a service out because they are broken.
    const isService = kind === "service" || (kind === "database" && sets.length === 0);
    return [
      ...(isService ? broken : []),
      ...(masks.length > 1 ? [`${masks.length} sets masked`] : masks),
      ...(lagMs < LAG_MIN_MS ? [] : [`replicas ${seconds(lagMs)} late`]),
      ...(isService ? [] : broken),
      ...(lateMs < LATE_MIN_MS ? [] : [`${seconds(lateMs)} behind`]),
    ];
  }

  #during(
    all: ReadonlyMap<string, readonly Condition[]>,
    parts: readonly string[],
    { fromMs, toMs }: Span,
  ): Condition[] {
    return parts.flatMap((part) =>
      (all.get(part) ?? []).filter((condition) => condition.fromMs < toMs && condition.toMs > fromMs),
    );
  }

  #lagMs(set: string, span: Span): number {
    return this.#highest("replicas", this.#copies.get(set) ?? [], "lagMaxMs", span);
  }

  /** The age of the oldest message of a queue. Each set may have its part of the queue. */
  #lateMs(queue: string, span: Span): number {
    const names = Object.keys(this.#result.series.parts.queues ?? {});
    const own = names.filter((name) => name === queue || name.endsWith(`/${queue}`));
    return this.#highest("queues", own, "oldestAgeMs", span);
  }

  #highest(family: string, parts: readonly string[], metric: string, { fromMs, toMs }: Span): number {
    const { series } = this.#result;
    const at = (ms: number) => Math.round((ms - series.fromMs) / series.partWindowMs);
    let most = 0;
    for (const part of parts) {
      const values = series.parts[family]?.[part]?.[metric] ?? [];
      for (let window = at(fromMs); window < at(toMs); window++) most = Math.max(most, values[window] ?? 0);
    }
    return most;
  }
}
