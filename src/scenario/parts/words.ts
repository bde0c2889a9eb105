import { z } from "zod";
import { parsed } from "../schema/leaf.ts";

/** The word for a part in reports. Requests can have two: for the requests, and for what users lose without an answer. */
type Word = string | { many: string; lost?: string };

const EXPECTED = "a word such as payments, or for requests {many: shakes, lost: chances to win}";
const isText = (value: unknown): value is string => typeof value === "string" && value !== "";

function parse(input: unknown): Word | undefined {
  if (isText(input)) return input;
  const { many, lost, ...others } = (input ?? {}) as Record<string, unknown>;
  if (!isText(many) || !(lost === undefined || isText(lost)) || Object.keys(others).length > 0)
    return undefined;
  return lost === undefined ? { many } : { many, lost };
}

const text = { type: "string", minLength: 1 };
const word = parsed(
  "Word that reports use for this component or request type",
  {
    unit: "words",
    example: "payments",
    expected: EXPECTED,
    anyOf: [
      text,
      {
        type: "object",
        properties: { many: text, lost: text },
        required: ["many"],
        additionalProperties: false,
      },
    ],
  },
  parse,
);

/** The key for the word that reports use for users. */
export const PEOPLE = "people";

/** Words that reports use for parts and requests, by their names in the scenario. */
export const wordsSchema = z.strictObject({}).catchall(word).optional();
