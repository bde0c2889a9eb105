import { readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, isAbsolute, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
/** As deep as `dist/bundle`, because the code finds the package's files from its own place. */
const BUNDLE = join(ROOT, "dist/tested");

/** Worker threads, which are started by their file's name. */
const THREADS = ["analysis/execute/worker", "run/threads/region-thread", "report/report-thread"];

const entryOf = (module: string): string => `src.${module.replaceAll("/", ".")}`;

/** The file of the bundle that has the exports of a module, such as "run/run". */
export const bundledFile = (module: string): string => join(BUNDLE, `${entryOf(module)}.js`);

/**
 * Before the long tier: bundles the compiled modules. Users' bundle exports too little for tests, so this one has an entry for each module
 * that a test imports. The simulation is in one file, as it is for users, where V8 can treat imported constants as constants.
 */
export default async function bundleForTests(): Promise<void> {
  const compiled = (module: string) => join(ROOT, "dist", `${module}.js`);
  rmSync(BUNDLE, { recursive: true, force: true });
  await build({
    input: Object.fromEntries([
      ...importedModules().map((module) => [entryOf(module), compiled(module)]),
      ...THREADS.map((module) => [basename(module), compiled(module)]),
    ]),
    platform: "node",
    // The bundler brings its own helpers.
    external: (id) => !id.startsWith(".") && !isAbsolute(id) && !id.includes("@oxc-project/runtime"),
    output: {
      dir: BUNDLE,
      minify: false,
      codeSplitting: {
        groups: [
          // A report contains these functions as text, so they must keep their names.
          { name: "number-text", test: /dist[\\/]result[\\/]number-text\.js$/ },
          { name: "simulation", test: /dist[\\/](?:kernel|stats|model)[\\/]/ },
        ],
      },
    },
    checks: { ineffectiveDynamicImport: false },
    logLevel: "warn",
  });
}

function importedModules(): string[] {
  return readdirSync(join(ROOT, "test"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .flatMap((file) => [...readFileSync(join(ROOT, "test", file), "utf8").matchAll(IMPORT)])
    .flatMap(([, module]) => module ?? []);
}

const IMPORT = /(?:from |import\()"(?:\.\.\/)+src\/(?!build\/)([^"]+)\.ts"/g;
