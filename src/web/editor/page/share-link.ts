// A link holds the whole system behind its "#", which browsers send to no server.
import { type SharedSystem, sharedSystem } from "./shared-system.ts";
import { decompressed } from "./unpacked.ts";

/** What a link can hold: a system, or an evening to rehearse. */
type Content = "system" | "rehearse";

/** The part of a link behind "#". It contains no "=", which programs for mail and chat may break. */
export async function linkHash(text: string, content: Content = "system"): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const packed = await new Response(stream).bytes();
  return `#${content}/${packed.toBase64({ alphabet: "base64url", omitPadding: true })}`;
}

/** What a link holds; undefined if the address is no such link. Rejects if the link is damaged. */
export async function readLink(
  hash: string,
): Promise<{ content: Content; system: SharedSystem } | undefined> {
  const [, content, code] = /^#(system|rehearse)\/([\w-]*)/.exec(hash) ?? [];
  if (code === undefined) return undefined;
  const text = await decompressed(Uint8Array.fromBase64(code, { alphabet: "base64url" }), "deflate-raw");
  return { content: content as Content, system: sharedSystem(text) };
}
