import { gzipSync, strToU8 } from "fflate";

/**
 * Compresses texts together to a text that stands in an HTML page. `unpacked` of src/web/editor/page/unpacked.ts restores them. fflate gives the
 * same bytes on any machine, which Node's own compression does not guarantee.
 */
export const packed = (...texts) =>
  Buffer.from(gzipSync(strToU8(texts.join("\0")), { level: 9, mtime: 0 })).toString("base64");
