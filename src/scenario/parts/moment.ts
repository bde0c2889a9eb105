import { z } from "zod";
import { addProblem } from "../problem.ts";
import { leaf, type Meta } from "../schema/leaf.ts";
import { CLOCK_EXPECTED, type Clock, DEFAULT_CLOCK, parseMoment } from "../units/clock.ts";
import { duration, isQuantity, type Ms } from "../units/unit.ts";

/** Context with which a schema parses a text. The default clock is that of the 2015 gala. */
export interface TextContext extends z.core.ParseContext<z.core.$ZodIssue> {
  readonly clock: Clock;
}

/** A transformation that gets the clock from the context, because building a schema for each clock takes longer than parsing. */
const MomentOnClock = z.core.$constructor<z.ZodTransform<Ms, unknown>>("MomentOnClock", (inst, def) => {
  z.ZodTransform.init(inst, def);
  inst._zod.optin = undefined;
  inst._zod.parse = (payload, context) => {
    const { clock = DEFAULT_CLOCK } = context as Partial<TextContext>;
    payload.value = momentOf(payload.value, clock, payload);
    return payload;
  };
});

/** A moment of the run: a clock time, or a duration after its start -> ms since run.from. */
export function momentLeaf(meta: Meta) {
  const onClock = new MomentOnClock({ type: "transform", transform: () => z.NEVER });
  return leaf(onClock, meta, {
    unit: "moment",
    example: "0s",
    expected: CLOCK_EXPECTED,
    type: "string",
    pattern: `^(${duration.pattern}|(\\d{4}-\\d{2}-\\d{2}[ T])?\\d{1,2}:\\d{2}(:\\d{2}(\\.\\d{1,3})?)?)$`,
  });
}

function momentOf(input: unknown, clock: Clock, sink: z.core.ParsePayload): Ms {
  const atMs = typeof input === "string" ? parseMoment(input, clock) : undefined;
  if (atMs !== undefined && isQuantity(atMs)) return atMs;
  const why = atMs === undefined ? {} : { why: atMs.why };
  addProblem(sink, input, { kind: "bad-value", expected: CLOCK_EXPECTED, ...why });
  return z.NEVER;
}
