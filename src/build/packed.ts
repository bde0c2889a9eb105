import { gzip } from "pako";

/**
 * Compresses a text to Base64, for use in an HTML page. `unpacked` of src/web/editor/page/unpacked.ts restores it. pako gives the
 * same bytes on any machine, which Node's own compression does not guarantee, and fewer of them than fflate.
 */
export const packed = (text: string): string => Buffer.from(gzip(text, { level: 9 })).toString("base64");
