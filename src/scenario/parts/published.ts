import { z } from "zod";
import { enumLeaf, leaf, reference, text } from "../schema/leaf.ts";

/** A web address, because reports link to it. */
const address = leaf(
  z
    .string()
    .regex(/^https?:\/\/\S+$/)
    .max(500),
  "URL of the report on the outage",
  {
    unit: "text",
    example: "https://example.com/post-mortem",
    expected: "an address that begins with https://",
  },
);

/** A published fact about an outage, and whether the first model of the outage predicted it. */
const statement = z.strictObject({
  says: text("A published fact: what happened, or would have happened"),
  first: enumLeaf(
    ["predicted", "undecided", "missed", "unjudged"],
    "Whether the first model, built without knowledge of this fact, predicted it. undecided: right, but wrong for some values in the range of an estimate; unjudged: not simulated",
  ),
  decides: text("The estimate on which the verdict depends").optional(),
  lacks: text("The mechanism that the simulator lacks").optional(),
  budget: reference("budget", "The budget that checks the fact").optional(),
  with: z.array(text("Changes that reproduce the fact, in the notation of `--set`")).min(1).optional(),
});

/** A published outage. The report shows what really happened next to the simulation. */
export const publishedSchema = z
  .strictObject({
    title: text("Title of the report on the outage"),
    address,
    date: text("Date on which the report on the outage was published"),
    what: text("What really happened, in one or two sentences"),
    statements: z.array(statement).prefault([]),
  })
  .optional();
