import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { afterEach, expect, test, vi } from "vitest";
import { queueAddress } from "../../../src/analysis/execute/queue/address.ts";
import { checkConnection, connect } from "../../../src/analysis/execute/queue/connect.ts";
import { HANG_MS } from "../../platform.ts";

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

async function listen(server: Server): Promise<number> {
  servers.push(server.listen(0, "localhost"));
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** A server that gives each command of a client the same answer: for each connection one, the last for all others. */
function answering(...answers: string[]): Server {
  let connections = 0;
  return createServer((socket: Socket) => {
    const answer = answers[Math.min(connections++, answers.length - 1)];
    socket.on("data", (data) => {
      for (const [command] of `${data}`.matchAll(/^\*\d+\r\n\$\d+\r\n\w+/gm))
        socket.write(/info|client/i.test(command) ? "+OK\r\n" : `${answer}\r\n`);
    });
    socket.on("error", () => {});
  });
}

test("A server behind TLS gets its name (SNI), if it has one.", async () => {
  // The name comes before any certificate: this server needs none, and lets nobody in.
  const asked = vi.fn((_: string, answer: (error: Error) => void) => answer(new Error("no certificate")));
  const server = createTlsServer({ SNICallback: asked });
  server.on("tlsClientError", () => {});
  const port = await listen(server);
  const byName = queueAddress(`rediss://localhost:${port}`, "s3cret");
  await expect(checkConnection(byName)).rejects.toThrow(`cannot reach rediss://localhost:${port}: `);
  expect(asked.mock.calls.map(([name]) => name)).toEqual(["localhost"]);
  const lasting = connect(byName);
  await vi.waitFor(() => expect(asked.mock.calls.length).toBeGreaterThan(1), HANG_MS);
  lasting.disconnect();
  const names = asked.mock.calls.length;
  await expect(checkConnection(queueAddress(`rediss://127.0.0.1:${port}`, undefined))).rejects.toThrow(
    /^cannot reach/,
  );
  expect(asked.mock.calls.length).toBe(names);
});

test("The client resolves the server's name again if the server has become a replica.", async () => {
  const port = await listen(answering("-READONLY You can't write against a read only replica.", "+OK"));
  const redis = connect(queueAddress(`redis://localhost:${port}`, undefined));
  await expect(redis.set("a", 1)).rejects.toThrow(/^READONLY/);
  expect(await redis.set("a", 1)).toBe("OK");
  redis.disconnect();
});

test("A connection to a database that does not exist fails, instead of using the first database.", async () => {
  const port = await listen(answering("-ERR DB index is out of range"));
  await expect(checkConnection(queueAddress(`redis://localhost:${port}/99`, undefined))).rejects.toThrow(
    `cannot reach redis://localhost:${port}/99: ERR DB index is out of range`,
  );
});

test("A server that accepts a connection but never answers times out.", async () => {
  const port = await listen(createServer((socket) => socket.on("error", () => {})));
  await expect(checkConnection(queueAddress(`redis://localhost:${port}`, undefined), 50)).rejects.toThrow(
    `cannot reach redis://localhost:${port}: Command timed out`,
  );
});
