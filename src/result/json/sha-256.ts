import { createHash } from "node:crypto";

/** SHA-256 of a text in UTF-8. In browsers, `sha-256.browser.ts` replaces this file: their own function is asynchronous. */
export const sha256 = (text: string): Uint8Array => createHash("sha256").update(text).digest();

/** SHA-256 in hex. */
export const sha256Hex = (text: string): string => createHash("sha256").update(text).digest("hex");
