import type { Federation } from "../../kernel/federation.ts";
import { MESSAGE_FIELDS } from "../../kernel/inbox.ts";

/**
 * Writes a message between districts with the same field constants with which its receiver calls `Inbox.get`. A sender reuses one writer,
 * so that a message allocates nothing.
 */
export class MessageWriter {
  readonly fields = new Float64Array(MESSAGE_FIELDS);
  private readonly federation: Federation;

  constructor(federation: Federation) {
    this.federation = federation;
  }

  /** A field keeps its value for later messages, until it is set again. */
  set(field: number, value: number): this {
    this.fields[field] = value;
    return this;
  }

  /** See `Federation.send`. */
  send(from: number, to: number, atMs: number, handler: number, arg = 0): void {
    const f = this.fields;
    this.federation.send(from, to, atMs, handler, arg, f[0], f[1], f[2], f[3], f[4], f[5], f[6], f[7]);
  }
}
