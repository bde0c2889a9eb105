import { Stopped } from "../search/trials.ts";

/** Like `Promise.all`, but fails only when all work has ended, so that no run outlives its search. Any other error comes before an interruption. */
export async function awaitAll<const Work extends readonly unknown[]>(
  work: Work,
): Promise<{ -readonly [Index in keyof Work]: Awaited<Work[Index]> }> {
  const errors = (await Promise.allSettled(work)).flatMap((one) =>
    one.status === "rejected" ? [one.reason] : [],
  );
  if (errors.length > 0) throw errors.find((error) => !(error instanceof Stopped)) ?? errors[0];
  return Promise.all(work);
}
