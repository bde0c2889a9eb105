// The simulator, in workers of the browser. It is unpacked for the first question.

export const data = JSON.parse(document.getElementById("what-if-data").textContent);

/** The text of the engine and of the page on which people change the system, as src/build/bundle.ts has compressed them. */
export const packedText = () => document.getElementById("what-if-engine").textContent;

let unpackedTexts;

/** Unpacks both for the first question. `packages` is src/web/editor/page/unpacked.ts. */
export function unpackedOnce() {
  unpackedTexts ??= packages.unpacked(packedText());
  return unpackedTexts;
}

let address;

/** The address of the simulator, from which workers start. */
const engineAddress = () =>
  unpackedOnce().then(([code]) => URL.createObjectURL(new Blob([code], { type: "text/javascript" })));

/** A worker that waits for the next question. Its code is already compiled and optimised. */
let idle;

/** Asks a worker. It ends after an error, or when `signal` aborts. */
export async function ask(question, { onShare, signal } = {}) {
  address ??= engineAddress();
  const script = await address;
  const worker = idle ?? new Worker(script);
  idle = undefined;
  try {
    const answer = await new Promise((resolve, reject) => {
      const leave = () => reject(signal.reason);
      if (signal?.aborted) leave();
      signal?.addEventListener("abort", leave, { once: true });
      worker.onerror = (event) => reject(new Error(event.message || "the simulator did not start"));
      worker.onmessage = ({ data: told }) => {
        if (told.share !== undefined) onShare?.(told.share);
        else if (told.failed !== undefined) reject(new Error(told.failed));
        else resolve(told.done);
      };
      worker.postMessage({ base: data.base, ...question });
    });
    idle?.terminate();
    idle = worker;
    return answer;
  } catch (error) {
    worker.terminate();
    throw error;
  }
}
