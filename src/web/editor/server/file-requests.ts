import { readFileSync } from "node:fs";
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import type { FiringAlert } from "../../../analysis/ask/alerts/firing.ts";
import { OtherFiles } from "./other-files.ts";
import type { RehearsedRun } from "./protocol.ts";
import { type ScenarioFile, SIZE_MAX } from "./scenario-file.ts";

export interface Reply {
  readonly status: number;
  readonly body?: string | Buffer;
  readonly headers?: OutgoingHttpHeaders;
}

/** Finds the alerts that fire in a rehearsal. */
export type AlertFinder = (run: RehearsedRun) => Promise<readonly FiringAlert[]>;

/** Returns the handler of the requests in `protocol.ts`. */
export function fileRequests(file: ScenarioFile, alertsIn: AlertFinder | undefined) {
  const others = new OtherFiles(file.path);
  return async (request: IncomingMessage, path: string): Promise<Reply> => {
    if (path === "file" && request.method === "PUT") return replaceFile(file, request);
    if (path === "alerts" && request.method === "POST") return alertsOf(request, alertsIn);
    if (request.method !== "GET") return { status: 405 };
    if (path === "file") return textOf(file);
    const [name, place] = path.split("/");
    return name === "others" ? otherOf(others, place) : { status: 404 };
  };
}

const json = (value: unknown): Reply => ({
  status: 200,
  body: JSON.stringify(value),
  headers: { "content-type": "application/json" },
});

function textOf(file: ScenarioFile): Reply {
  const state = file.read();
  const etag = `"${state.tag}"`;
  if (state.kind !== "text")
    return { status: state.kind === "gone" ? 404 : 423, body: state.why, headers: { etag } };
  const { text, isUtf8 } = state.content;
  return { status: 200, body: text, headers: { etag, ...(isUtf8 ? {} : { "x-read-only": "not in UTF-8" }) } };
}

const TOO_LARGE: Reply = { status: 413, body: `The file would have over ${SIZE_MAX / 1e6} MB.` };

/** The text that a request sends; undefined if it is too large for a file. */
async function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= SIZE_MAX) chunks.push(chunk);
  }
  return size > SIZE_MAX ? undefined : new TextDecoder().decode(Buffer.concat(chunks));
}

async function alertsOf(request: IncomingMessage, alertsIn: AlertFinder | undefined): Promise<Reply> {
  if (alertsIn === undefined) return { status: 404 };
  const body = await bodyOf(request);
  return body === undefined ? TOO_LARGE : json(await alertsIn(JSON.parse(body) as RehearsedRun));
}

/** Writes a text over the state that the page has seen, so that no other program's edit is lost. */
async function replaceFile(file: ScenarioFile, request: IncomingMessage): Promise<Reply> {
  try {
    const body = await bodyOf(request);
    if (body === undefined) return TOO_LARGE;
    const state = file.read();
    if (state.kind === "locked") return { status: 423, body: state.why };
    if (state.kind === "text" && !state.content.isUtf8)
      return { status: 409, body: "The file is not in UTF-8." };
    if (request.headers["if-match"] !== `"${state.tag}"`)
      return { status: 412, body: "Another program changed the file." };
    file.write(body);
    return { status: 204, headers: { etag: `"${file.read().tag}"` } };
  } catch (error) {
    // "EACCES: permission denied, open '/home/me/shop.yaml'"
    const [why] = String(error instanceof Error ? error.message : error).split(", ");
    return { status: 423, body: `The file cannot be written (${why}).` };
  }
}

/** The list of other files, or the content of one of them. */
function otherOf(others: OtherFiles, place: string | undefined): Reply {
  const list = others.list();
  if (place === undefined) return json(list.map(({ name, stamp, why }) => ({ name, stamp, why })));
  const other = list[Number(place)];
  if (other === undefined || other.why !== undefined) return { status: 404 };
  return {
    status: 200,
    body: readFileSync(other.path),
    headers: { "content-type": "application/octet-stream" },
  };
}
