import type { ServerIndex } from "../base/numbers.ts";

/** A balancer sends requests to a server, keeps them away from it, or does not know it. */
export type RotationState = "in" | "out" | "unknown";

export interface RotationChange {
  readonly atMs: number;
  readonly server: number;
  readonly state: RotationState;
}

/** When each server of a region got requests. Only the result reads this log. */
export class RotationLog {
  readonly changes: RotationChange[] = [];
  private readonly states: RotationState[] = [];

  record(server: ServerIndex, state: RotationState, atMs: number): void {
    if (this.states[server] === state) return;
    this.states[server] = state;
    this.changes.push({ atMs, server, state });
  }

  /** @param open the members that get requests, in the order of `members` */
  recordGroup(members: readonly ServerIndex[], open: readonly ServerIndex[], atMs: number): void {
    let next = 0;
    for (const server of members) {
      const isOpen = open[next] === server;
      if (isOpen) next++;
      this.record(server, isOpen ? "in" : "out", atMs);
    }
  }
}
