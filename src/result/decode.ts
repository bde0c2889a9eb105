import type { z } from "zod";
import { brokenPlaces } from "./json/broken-places.ts";
import { parseJson } from "./json/parse-json.ts";
import { LAB_RESULT_FORMAT, LAB_RESULT_VERSION, type LabResult, labResultSchema } from "./lab/lab-result.ts";
import { migrated, version1Schema } from "./migration/migrate.ts";
import { isJsonRecord } from "./resolved.ts";
import { RESULT_FORMAT, RESULT_VERSION, type Result, resultSchema } from "./result.ts";

/** Thrown if this version cannot read a text as a result. The message is to follow the name of the file: "is not JSON". */
export class ResultFormatError extends Error {
  override readonly name = "ResultFormatError";
}

/**
 * Reads and checks the text of a `result.json`. A result of version 1 is migrated to today's version.
 *
 * @throws ResultFormatError for a text that is not JSON, no result, of an unknown version, or invalid
 */
export function decodeResult(text: string): Result {
  return checkedResult(parse(text));
}

/** Reads a result of a system or of a lab, by its format. */
export function decodeAnyResult(text: string): Result | LabResult {
  const json = parse(text);
  if (memberOf(json, "format") !== LAB_RESULT_FORMAT) return checkedResult(json);
  return checked(json, { format: LAB_RESULT_FORMAT, version: LAB_RESULT_VERSION, schema: labResultSchema });
}

function checkedResult(json: unknown): Result {
  if (memberOf(json, "version") === 1)
    return migrated(checked(json, { format: RESULT_FORMAT, version: 1, schema: version1Schema }));
  return checked(json, { format: RESULT_FORMAT, version: RESULT_VERSION, schema: resultSchema });
}

interface Contract<T> {
  format: string;
  version: number;
  schema: z.ZodType<T>;
}

function checked<T>(json: unknown, { format, version: expected, schema }: Contract<T>): T {
  if (memberOf(json, "format") !== format)
    throw new ResultFormatError(`is not a hongbao result: "format" should be "${format}"`);
  const version = memberOf(json, "version");
  if (version !== expected)
    throw new ResultFormatError(
      `is a result of version ${JSON.stringify(version) ?? "unknown"}, but this hongbao reads version ${expected}: read it with the hongbao that wrote it${writer(json)}`,
    );
  // zod would compile a parser for each part of the schema, which takes longer than parsing a few results without them.
  const found = schema.safeParse(json, { jitless: true });
  if (found.success) return found.data;
  throw new ResultFormatError(`is not a valid result:\n  ${brokenPlaces(found.error.issues).join("\n  ")}`);
}

const memberOf = (json: unknown, name: string): unknown => (isJsonRecord(json) ? json[name] : undefined);

function parse(text: string): unknown {
  if (text.trim() === "") throw new ResultFormatError("is empty, expected the JSON of a result");
  const parsed = parseJson(text);
  if ("why" in parsed) throw new ResultFormatError(`is not JSON${parsed.why}`);
  return parsed.json;
}

function writer(json: unknown): string {
  const version = memberOf(memberOf(json, "engine"), "version");
  return typeof version === "string" ? ` (${version})` : "";
}
