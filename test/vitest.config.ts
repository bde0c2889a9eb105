import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { importBuilt } from "./built.ts";
import { bundledFile } from "./bundled.ts";
import { HANG_MS } from "./platform.ts";
import { LongestFirst, slowestFiles } from "./schedule.ts";
import { LONG_TIER } from "./tiers.ts";

/** `--mode quick` and `--mode long` choose a tier. Without a mode, any file can be run. */
export default defineConfig(({ mode }) => ({
  plugins: [mode === "long" ? importBuilt(bundledFile) : importBuilt()],
  test: {
    root: fileURLToPath(new URL("..", import.meta.url)),
    testTimeout: HANG_MS,
    hookTimeout: HANG_MS,
    globalSetup:
      mode === "long" ? ["test/long-setup.ts", "test/built.ts", "test/bundled.ts"] : ["test/built.ts"],
    sequence: { sequencer: LongestFirst },
    ...(["quick", "long"].includes(mode) && { reporters: [slowestFiles, "default"] }),
    // Two cores: more forks only make each other slow.
    maxWorkers: 2,
    // Tests make many short worlds: room for what these leave behind saves an eighth of the processor's time.
    // With both cores busy, garbage collection and compilation on other threads would only take their time.
    execArgv: [
      "--max-semi-space-size=64",
      "--initial-old-space-size=512",
      "--single-threaded",
      "--max-inlined-bytecode-size-cumulative=300",
    ],
    // Worlds come and go: memory that they leave behind is kept for the next, and not given back in between.
    env: {
      MALLOC_TOP_PAD_: `${2 ** 26}`,
      MALLOC_TRIM_THRESHOLD_: `${2 ** 30}`,
      MALLOC_MMAP_THRESHOLD_: `${2 ** 25}`,
    },
    // One process reads and compiles the simulator once for many files, which is a quarter of the suite's time.
    isolate: false,
    include: mode === "long" ? LONG_TIER : ["test/**/*.test.ts"],
    exclude: mode === "quick" ? LONG_TIER : [],
    server: { deps: { external: [/\/dist\//] } },
  },
}));
