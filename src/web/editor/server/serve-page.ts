import { randomBytes, timingSafeEqual } from "node:crypto";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { type AlertFinder, fileRequests, type Reply } from "./file-requests.ts";
import { HOST, listen } from "./listen.ts";
import type { ScenarioFile } from "./scenario-file.ts";

/** Number of random bytes in the page's address. */
const SECRET_BYTES = 24;
/** Headers of every answer. */
const HEADERS = {
  "cache-control": "no-store",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "x-frame-options": "DENY",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
};

/** A server of a page for this computer. */
export interface PageServer {
  /** The page's address. It contains a secret, so it must not appear among a process's arguments. */
  readonly address: string;
  readonly port: number;
  close(): Promise<void>;
}

interface ServerOptions {
  /** By default the usual port, or the next one that is free. */
  readonly port?: number | undefined;
  readonly alertsIn?: AlertFinder | undefined;
  /** Called whenever a browser loads the page. */
  readonly onVisit?: () => void;
}

const REFUSED: Reply = {
  status: 403,
  body: "Open the full address that hongbao printed; it changes with each start. A tunnel needs the same port at both ends: set it with --port.",
};

/**
 * Serves the page to browsers on this computer. Only requests with the secret and with this server's own name are answered, so that no
 * other page and no other user can read or write the file. Everybody knows the port, so each start has a new secret.
 */
export async function servePage(
  page: string,
  file: ScenarioFile | undefined,
  { port: wantedPort, alertsIn, onVisit }: ServerOptions = {},
): Promise<PageServer> {
  const secret = randomBytes(SECRET_BYTES).toString("base64url");
  const replyAboutFile = file && fileRequests(file, alertsIn);
  const server = createServer();
  await listen(server, wantedPort);
  const { port } = server.address() as AddressInfo;
  // Browsers leave out port 80.
  const { host } = new URL(`http://${HOST}:${port}`);

  async function replyTo(request: IncomingMessage): Promise<Reply> {
    const path = ownPath(request, host, secret);
    if (path === undefined) return REFUSED;
    if (path !== "") return replyAboutFile?.(request, path) ?? { status: 404 };
    if (request.method !== "GET") return { status: 405 };
    onVisit?.();
    return { status: 200, body: page, headers: { "content-type": "text/html; charset=utf-8" } };
  }

  server.on("request", async (request, response) => {
    const { status, body = "", headers } = await replyTo(request).catch(failureReply);
    response.writeHead(status, { ...HEADERS, "content-type": "text/plain; charset=utf-8", ...headers });
    response.end(body);
  });
  return {
    address: `http://${host}/${secret}/`,
    port,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

const failureReply = (error: unknown): Reply => ({
  status: 500,
  body: error instanceof Error ? error.message : String(error),
});

/** The path behind the secret; undefined if the request is not from this server's own page. */
function ownPath({ url = "", headers }: IncomingMessage, own: string, secret: string): string | undefined {
  // A foreign name can lead here, too. A request of another page has its origin.
  if (headers.host !== own) return undefined;
  if (headers.origin !== undefined && headers.origin !== `http://${own}`) return undefined;
  const [, given = "", path] = /^\/([\w-]+)\/([a-z]*(?:\/\d+)?)$/.exec(url) ?? [];
  return given.length === secret.length && timingSafeEqual(Buffer.from(given), Buffer.from(secret))
    ? path
    : undefined;
}
