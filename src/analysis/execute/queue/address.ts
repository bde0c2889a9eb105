/** Address and credentials of a queue. */
export interface QueueAddress {
  /** The redis:// or rediss:// address with credentials. Never print it. */
  secret: string;
  /** The address for messages, without credentials: "rediss://queue.example:6380/2". */
  shown: string;
}

/**
 * Parses the address of a Redis server. The password may be part of it, or be given separately, so that process lists do not show it.
 *
 * @throws RangeError whose message does not contain the address, because that may include a password
 */
export function queueAddress(text: string, password: string | undefined): QueueAddress {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !/^rediss?:$/.test(url.protocol) || url.hostname === "")
    throw new RangeError(
      "expected an address such as redis://host:6379/0 or rediss://user:password@host:6380",
    );
  if (!/^(?:\/\d*)?$/.test(url.pathname))
    throw new RangeError("expected the number of a database after the host");
  if (![url.username, url.password].every(isEncoded))
    throw new RangeError("found an invalid % in the user or password: write %25 for a %");
  if (url.password === "" && password !== undefined && password !== "")
    url.password = encodeURIComponent(password);
  const shown = new URL(url);
  shown.username = "";
  shown.password = "";
  shown.search = "";
  if (shown.port === "") shown.port = "6379";
  return { secret: url.href, shown: shown.href };
}

function isEncoded(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}

/** Removes the credentials of an address from a message, encoded or not. */
export function withoutSecrets(message: string, { secret, shown }: QueueAddress): string {
  const { username, password } = new URL(secret);
  const parts = [secret, password, decodeURIComponent(password)].filter((part) => part !== "");
  const clean = parts.reduce((text, part) => text.replaceAll(part, part === secret ? shown : "***"), message);
  return username === "" ? clean : clean.replaceAll(`${username}:***`, "***");
}
