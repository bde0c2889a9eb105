import type { RandomStream } from "../../src/kernel/random.ts";

export const GAP_MIXES: Record<string, (stream: RandomStream, i: number) => number>;
