import type { RandomStream } from "../../../kernel/random.ts";
import type { StepNumber } from "../../base/numbers.ts";
import { callNumber, drawOfRequest } from "../../services/scattered.ts";
import type { ItemPlan } from "./item-plan.ts";
import type { Program } from "./program.ts";

/** Random decisions at a place of the program. The edge and the set make the same ones, for all attempts of a request or message. */
export class RequestDraws {
  private readonly program: Program;
  private readonly salt: number;

  /** @param salt see `drawOfRequest` */
  constructor(program: Program, salt: number) {
    this.program = program;
    this.salt = salt;
  }

  wantsPart(place: number, user: number, step: StepNumber, call: number): boolean {
    return this.draw(place, user, step, call) < this.program.share[place];
  }

  /** Number of messages to publish. It is rounded at random, so that its mean is that of `times`. */
  messages(place: number, user: number, step: StepNumber, call: number, stream: RandomStream): number {
    const times = this.program.distribution[place];
    return times === undefined ? 1 : Math.floor(times.sample(stream) + this.draw(place, user, step, call));
  }

  row({ rows, hot }: ItemPlan, user: number, step: StepNumber, call: number): number {
    const isHot = hot !== undefined && this.draw(DRAW_IS_HOT, user, step, call) < hot.share;
    return Math.floor(this.draw(DRAW_ROW, user, step, call) * (isHot ? hot.rows : rows));
  }

  private draw(place: number, user: number, step: StepNumber, call: number): number {
    return drawOfRequest(this.salt, user, step, callNumber(call, place));
  }
}

/** Draws that belong to no place. */
const DRAW_IS_HOT = -1;
const DRAW_ROW = -2;
