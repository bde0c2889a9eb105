/** Start of the error of a server whose memory is full. */
const FULL = "OOM ";

export function saysFull(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith(FULL);
}

/** The reason for a refusal, without the details about the client's script. */
export function refusalOf({ message }: Error): string {
  const reason = message.replace(/\.? script: .*/s, "");
  return reason.startsWith(FULL) ? `${reason}: free memory on the server, or raise maxmemory` : reason;
}
