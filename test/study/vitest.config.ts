import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { importBuilt } from "../built.ts";

/** Long runs that need not be repeated with every change. */
export default defineConfig({
  plugins: [importBuilt()],
  test: {
    root: fileURLToPath(new URL("../..", import.meta.url)),
    include: ["test/study/**/*.study.ts"],
    testTimeout: 1_800_000,
    maxWorkers: 2,
    server: { deps: { external: [/\/dist\//] } },
  },
});
