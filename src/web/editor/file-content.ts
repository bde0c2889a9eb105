import { fileText } from "./file-text.ts";

/** The content of a file in a form that JSON keeps: its text, or its bytes if it is not in UTF-8. */
export type FileContent = string | { readonly base64: string };

export function contentOf(bytes: Uint8Array): FileContent {
  const { written, isUtf8 } = fileText(bytes);
  return isUtf8 ? written : { base64: bytes.toBase64() };
}

export const bytesOf = (content: FileContent): Uint8Array<ArrayBuffer> =>
  typeof content === "string" ? new TextEncoder().encode(content) : Uint8Array.fromBase64(content.base64);
