import { Inbox, MESSAGE_FIELDS } from "../../kernel/inbox.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AnswerDetail, AnswerKind, RequestSlot } from "../base/numbers.ts";

/** Kinds of answers to a client. */
export const FULL_ANSWER: AnswerKind = 0;
export const DEGRADED_ANSWER: AnswerKind = 1;
export const BUSY_PAGE: AnswerKind = 2;
export const ERROR_PAGE: AnswerKind = 3;

type Send = (slot: RequestSlot, kind: AnswerKind, detail: AnswerDetail, leaveMs: number) => void;

/** The answers that the full buffer of a carrier has dropped, until TCP sends them again. */
export class DroppedAnswers {
  private readonly held = new Inbox();
  private readonly sim: Simulation;
  private readonly handler: number;

  constructor(sim: Simulation, send: Send) {
    const { held } = this;
    this.sim = sim;
    this.handler = sim.register((row) => {
      send(held.from[row], held.arg[row], held.get(row, 0), held.get(row, 1));
      held.free(row);
    }, "TCP sends an answer again");
  }

  /** Holds the answer to the request in `slot` until `atMs`. It first left at `leaveMs`. */
  hold(atMs: number, slot: RequestSlot, kind: AnswerKind, detail: AnswerDetail, leaveMs: number): void {
    const row = this.held.take(slot, kind);
    this.held.fields[row * MESSAGE_FIELDS] = detail;
    this.held.fields[row * MESSAGE_FIELDS + 1] = leaveMs;
    this.sim.post(atMs, this.handler, row);
  }
}
