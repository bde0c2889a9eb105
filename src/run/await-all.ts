import { isInterrupted } from "./interrupted.ts";

/** Like `Promise.all`, but fails only when all work has ended, so that no run outlives it. @param isCause chooses the error to throw */
export async function awaitAll<const Work extends readonly unknown[]>(
  work: Work,
  isCause = (error: Error): boolean => !isInterrupted(error),
): Promise<{ -readonly [Index in keyof Work]: Awaited<Work[Index]> }> {
  const errors = (await Promise.allSettled(work)).flatMap((one) =>
    one.status === "rejected" ? [one.reason] : [],
  );
  if (errors.length > 0) throw errors.find(isCause) ?? errors[0];
  return Promise.all(work);
}
