import { once } from "node:events";
import type { Server } from "node:http";
import { InputError } from "../../../scenario/input-error.ts";

export const HOST = "127.0.0.1";

/** A browser keeps the work of each port apart, so the server takes the same port whenever it is free. */
export const USUAL_PORT = 20_150;
/** Number of consecutive ports that are tried before the system chooses one. */
const TRIES = 10;

/** @throws InputError if the wanted port cannot be used */
export async function listen(server: Server, wanted: number | undefined): Promise<void> {
  const usual = Array.from({ length: TRIES }, (_, i) => USUAL_PORT + i);
  let why = "";
  for (const port of wanted === undefined ? [...usual, 0] : [wanted]) {
    try {
      await once(server.listen(port, HOST), "listening");
      return;
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      why = code === "EADDRINUSE" ? "another program uses it" : message;
    }
  }
  throw new InputError(`cannot listen on port ${wanted ?? USUAL_PORT}: ${why}. Choose another with --port`);
}
