import { isIP } from "node:net";
import { Redis, type RedisOptions } from "ioredis";
import { type QueueAddress, withoutSecrets } from "./address.ts";

/**
 * A connection that survives restarts of the server: requests wait until it is back. Certificates are checked as in Node.js;
 * NODE_EXTRA_CA_CERTS adds a certificate authority.
 *
 * @param onAway called each time the connection is lost
 */
export function connect({ secret }: QueueAddress, onAway?: () => void): Redis {
  const redis = new Redis(secret, {
    ...serverName(secret),
    // Workers wait for jobs with a blocking command, which must not time out.
    maxRetriesPerRequest: null,
    retryStrategy: (times) => Math.min(1000, 50 * times),
    // A read-only server has been replaced: its name now resolves to another server.
    reconnectOnError: ({ message }) => message.startsWith("READONLY "),
  });
  // Lost connections are expected and retried. Without a listener each error would be printed.
  redis.on("error", () => {});
  let isAway = false;
  redis.on("ready", () => {
    isAway = false;
  });
  redis.on("reconnecting", () => {
    if (!isAway) onAway?.();
    isAway = true;
  });
  return redis;
}

/**
 * Checks that the server can be reached and accepts the credentials.
 *
 * @param patienceMs timeout for the server's answer
 * @returns the server's eviction policy; undefined if it never deletes keys
 * @throws Error with the reason, without credentials
 */
export async function checkConnection(
  address: QueueAddress,
  patienceMs = 10_000,
): Promise<string | undefined> {
  const redis = new Redis(address.secret, {
    ...serverName(address.secret),
    lazyConnect: true,
    connectTimeout: patienceMs,
    commandTimeout: patienceMs,
    disableClientInfo: true,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
    // The client would print its own warning where INFO is not allowed, and would wait for a server that is still
    // loading its data.
    enableReadyCheck: false,
  });
  let last: unknown;
  redis.on("error", (error) => {
    last = error;
  });
  try {
    await redis.connect();
    const info = await redis.info("memory");
    // The client reports a missing database only by this event, and would use the first database instead.
    if (last !== undefined) throw last;
    return evictionPolicy(info);
  } catch (error) {
    throw new Error(`cannot reach ${address.shown}: ${withoutSecrets(reason(last ?? error), address)}`);
  } finally {
    redis.disconnect();
  }
}

/** Sets the host name for TLS (SNI), which a proxy needs to find the server. The client does not send it by default. */
function serverName(secret: string): Pick<RedisOptions, "tls"> {
  const { protocol, hostname } = new URL(secret);
  const isAddress = isIP(hostname.replace(/^\[|\]$/g, "")) !== 0;
  return protocol === "rediss:" && !isAddress ? { tls: { servername: hostname } } : {};
}

function evictionPolicy(info: string): string | undefined {
  const field = (name: string) => new RegExp(`^${name}:(.*?)\\r?$`, "m").exec(info)?.[1];
  const policy = field("maxmemory_policy");
  return field("maxmemory") === "0" || policy === "noeviction" ? undefined : policy;
}

/** The message of an error. For a host with several addresses, Node.js returns an AggregateError without a message. */
function reason(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(reason).join("; ");
  return (error instanceof Error ? error.message : String(error)).trim();
}
