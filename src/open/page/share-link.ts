// A link holds the whole system behind its "#", which browsers send to no server.
import { decompressed } from "./unpacked.ts";

/** What a link can hold: a system, or an evening to rehearse. */
type Content = "system" | "rehearse";

/** The part of a link behind "#". It contains no "=", which programs for mail and chat may break. */
export async function linkHash(text: string, content: Content = "system"): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const packed = new Uint8Array(await new Response(stream).arrayBuffer());
  const code = btoa(Array.from(packed, (byte) => String.fromCharCode(byte)).join(""));
  return `#${content}/${code.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/** The text in a link; undefined if there is none, or if the link is damaged. */
export async function linkedText(hash: string, content: Content = "system"): Promise<string | undefined> {
  const [, found, code] = /^#(\w+)\/([\w-]+)/.exec(hash) ?? [];
  if (code === undefined || found !== content) return undefined;
  return decompressed(code.replaceAll("-", "+").replaceAll("_", "/"), "deflate-raw").catch(() => undefined);
}
