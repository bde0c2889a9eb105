import { fileText } from "./file-text.ts";

/** The content of a file in a form that JSON keeps: its text, or its bytes if it is not in UTF-8. */
export type FileContent = string | { readonly base64: string };

export function contentOf(bytes: Uint8Array): FileContent {
  const { written, isUtf8 } = fileText(bytes);
  if (isUtf8) return written;
  return { base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")) };
}

export const bytesOf = (content: FileContent): Uint8Array<ArrayBuffer> =>
  typeof content === "string"
    ? new TextEncoder().encode(content)
    : Uint8Array.from(atob(content.base64), (letter) => letter.charCodeAt(0));
