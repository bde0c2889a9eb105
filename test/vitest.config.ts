import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { importBuilt } from "./built.ts";

/** Files that take 5 to 30 s of the processor's time, though some of them are short. */
const LONG =
  /\/(?:report\/browser|what-if\/browser|scenario\/(?:outages|every-key)|laws\/world-random|run\/troubled-peaks)\.test\.ts$/;

/** Starts long files first: the last file to start runs alone, while the other core has nothing to do. */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isLong = ({ moduleId }: TestSpecification) => LONG.test(moduleId);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}

export default defineConfig({
  plugins: [importBuilt()],
  test: {
    root: fileURLToPath(new URL("..", import.meta.url)),
    // A test that hangs is found; one on a slow and busy machine is not.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    globalSetup: "test/built.ts",
    // Two cores: more forks only make each other slow.
    maxWorkers: 2,
    // Tests make many short worlds: room for what these leave behind saves an eighth of the processor's time. Under
    // Node 20, optimizing later saves a fourteenth, as `cli/tune-v8.ts` explains; newer versions do not know the flag.
    // With both cores busy, garbage collection and compilation on other threads would only take their time.
    execArgv: [
      "--max-semi-space-size=64",
      "--initial-old-space-size=512",
      "--single-threaded",
      "--max-inlined-bytecode-size-cumulative=300",
      ...(process.versions.v8.startsWith("11.") ? ["--interrupt-budget=400000"] : []),
    ],
    // Worlds come and go: memory that they leave behind is kept for the next, and not given back in between.
    env: {
      MALLOC_TOP_PAD_: `${2 ** 26}`,
      MALLOC_TRIM_THRESHOLD_: `${2 ** 30}`,
      MALLOC_MMAP_THRESHOLD_: `${2 ** 25}`,
    },
    // One process reads and compiles the simulator once for many files, which is a quarter of the suite's time.
    isolate: false,
    sequence: { sequencer: LongFirst },
    include: ["test/**/*.test.ts"],
    exclude: ["test/study/**"],
    server: { deps: { external: [/\/dist\//] } },
  },
});
