import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { decodeResult } from "../../src/result/decode.ts";
import type { Result } from "../../src/result/result.ts";

const FOLDER = join(import.meta.dirname, "stored");

export const STORED = readdirSync(FOLDER).flatMap((file) => /^(.+)\.json\.gz$/.exec(file)?.[1] ?? []);

/**
 * The result of a run with its searches, so that tests of the form simulate nothing. These files are never renewed, because older results
 * have to render: those without `search` are of version 0.50.0. To add one, gzip its result.json.
 */
export const stored = (name: string, folder = FOLDER): Result =>
  decodeResult(gunzipSync(readFileSync(join(folder, `${name}.json.gz`))).toString());
