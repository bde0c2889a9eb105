/** Restores the texts that `packed` of src/build/packed.js has compressed together. */
export const unpacked = async (base64: string): Promise<string[]> =>
  (await decompressed(base64, "gzip")).split("\0");

/** Rejects if the text is damaged. */
export async function decompressed(base64: string, format: "gzip" | "deflate-raw"): Promise<string> {
  const letters = atob(base64);
  const bytes = new Uint8Array(letters.length).map((_, i) => letters.charCodeAt(i));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format))).text();
}
