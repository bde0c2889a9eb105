/** What a service's timeline says when its servers come and go. Its entries count real servers. */
import type { TimelineEntry, TimelineSink } from "../measure/timeline.ts";

interface ScalingEventsOptions {
  service: string;
  /** The set whose servers these are, if each of several has an autoscaler. */
  set: string | undefined;
  sink: TimelineSink | undefined;
  /** Real servers for each simulated one; undefined at 1/1. */
  serverSize: number | undefined;
}

/** Numbers of servers in this class are simulated ones. */
export class ScalingEvents {
  private readonly options: ScalingEventsOptions;
  /** By kind of entry: the sum of all changes so far. */
  private readonly totals = new Map<TimelineEntry["kind"], number>();

  constructor(options: ScalingEventsOptions) {
    this.options = options;
  }

  /** @param isDone whether exactly these servers were started or stopped */
  resized(atMs: number, before: number, wanted: number, isDone: boolean, reason: string): void {
    const text = `${this.changeText(before, wanted, isDone)}${this.where}: ${reason}`;
    this.add({ atMs, kind: "scale", text, servers: wanted - before });
  }

  /**
   * @param downForMs how long each removed server had been down
   * @param isDone whether the replacements were started
   */
  replaced(atMs: number, downForMs: number[], replacements: number, isDone: boolean): void {
    const lost = downForMs.length;
    const text = this.replacementText(lost, replacements, isDone) + this.where;
    this.add({ atMs, kind: "scale", text, servers: replacements - lost, downForMs });
  }

  missedOverload(atMs: number): void {
    const text = `starts no server${this.where}, because servers that get no requests count as idle`;
    this.write({ atMs, kind: "scaleMissed", text });
  }

  /**
   * @param by the change in the number of servers that wait
   * @param hasPlace whether a zone spread would let them start
   */
  unstartedChanged(atMs: number, by: number, hasPlace: boolean): void {
    this.add({ atMs, kind: "unstarted", text: this.unstartedText(by, hasPlace), servers: by });
  }

  /** The number of real servers: "3", or "about 240" if each simulated server represents several. */
  countText(servers: number): string {
    const realServers = this.realServers(servers);
    return realServers === servers ? `${servers}` : `about ${realServers}`;
  }

  private add({ atMs, kind, ...facts }: Omit<TimelineEntry, "part"> & { servers: number }): void {
    // Rounding the totals, and not each change, keeps the errors from adding up.
    const before = this.totals.get(kind) ?? 0;
    this.totals.set(kind, before + facts.servers);
    const servers = this.realServers(before + facts.servers) - this.realServers(before);
    const { serverSize } = this.options;
    this.write({
      atMs,
      kind,
      ...facts,
      servers,
      ...(serverSize !== undefined && { serverStep: serverSize }),
    });
  }

  private write({ atMs, kind, ...facts }: Omit<TimelineEntry, "part">): void {
    const { service, set, sink } = this.options;
    sink?.({ atMs, kind, part: service, ...facts, ...(set !== undefined && { set }) });
  }

  private get where(): string {
    const { set } = this.options;
    return set === undefined ? "" : ` in ${set}`;
  }

  private realServers(servers: number): number {
    return Math.round(servers * (this.options.serverSize ?? 1));
  }

  /** "3 more servers" for the adjective "more". */
  private serversText(servers: number, ...adjectives: string[]): string {
    const noun = this.realServers(servers) > 1 ? "servers" : "server";
    return [this.countText(servers), ...adjectives, noun].join(" ");
  }

  private changeText(before: number, wanted: number, isDone: boolean): string {
    if (!isDone) return `asks for ${this.serversText(wanted)} instead of ${this.countText(before)}`;
    if (wanted > before) return `starts ${this.serversText(wanted - before, "more")}`;
    return `stops ${this.countText(before - wanted)} of ${this.serversText(before)}`;
  }

  private replacementText(lost: number, replacements: number, isDone: boolean): string {
    const lostText = this.serversText(lost, "failed");
    if (!isDone) return `removes ${lostText}`;
    if (replacements === lost) return `replaces ${lostText}`;
    return `removes ${lostText}, and can replace ${this.countText(replacements)} within its maximum`;
  }

  private unstartedText(by: number, hasPlace: boolean): string {
    if (by < 0) return `has ${this.serversText(-by, "fewer")} waiting to start${this.where}`;
    const reason = hasPlace
      ? "each has to wait until all others are ready"
      : "its zone spread still counts a lost data centre";
    return `cannot start ${this.serversText(by)}${this.where} yet: ${reason}`;
  }
}
