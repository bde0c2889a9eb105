import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build, type Plugin } from "rolldown";
import { bundleCommandLine } from "./command-line.ts";
import { DIST } from "./files.ts";
import { bundleForBrowsers } from "./for-browsers.ts";
import { licencesOf } from "./licences.ts";
import { engineElement, openPage } from "./open-page.ts";
import { packed } from "./packed.ts";

const BUNDLE = join(DIST, "bundle/");
const FOR_BROWSERS = join(DIST, "browser/");

/** Where the engine stands in the page that reports contain. */
const HERE = "@engine@";

/** Entry points: the start of the command line, the package exports, and worker threads, whose files must lie in the same folder. */
const ENTRIES = {
  main: "cli/start.js",
  index: "index.js",
  kernel: "kernel/index.js",
  worker: "analysis/execute/worker.js",
  "region-thread": "run/threads/region-thread.js",
  "report-thread": "report/report-thread.js",
};

/** Packages that are not bundled, because few commands need them and each is a bundle already. */
const APART = ["piscina", "vega", "vega-lite", "bullmq", "ioredis"];

/** Loads the compiler's source map of each module, so that the maps of the bundle lead to the TypeScript sources. */
const throughMaps: Plugin = {
  name: "through-maps",
  load: (id) =>
    id.startsWith(DIST)
      ? { code: readFileSync(id, "utf8"), map: readFileSync(`${id}.map`, "utf8") }
      : undefined,
};

async function bundleForNode(): Promise<void> {
  rmSync(BUNDLE, { recursive: true, force: true });
  const modules: string[] = [];
  const listModules: Plugin = { name: "list-modules", moduleParsed: ({ id }) => void modules.push(id) };
  await build({
    input: Object.fromEntries(Object.entries(ENTRIES).map(([name, file]) => [name, DIST + file])),
    platform: "node",
    external: APART,
    experimental: { attachDebugInfo: "none" },
    plugins: [throughMaps, listModules],
    output: {
      dir: BUNDLE,
      chunkFileNames: "[name].js",
      sourcemap: true,
      minify: false,
      // Users read the documentation in the declarations, and commit the package.
      comments: { jsdoc: false },
      // A report contains the functions of this module as text. In a separate file, the bundler does not rename them.
      codeSplitting: { groups: [{ name: "number-text", test: /\bresult[\\/]number-text\.js$/ }] },
    },
    checks: { ineffectiveDynamicImport: false },
    logLevel: "warn",
  });
  await bundleCommandLine(`${DIST}cli/main.js`, BUNDLE, [throughMaps, listModules]);
  // Users do not install the bundled packages, so their licences come with the bundle.
  writeFileSync(`${BUNDLE}LICENSES.txt`, `${licencesOf(modules)}\n`);
}

/**
 * Bundles the compiled modules for Node.js into few files, which start faster and run faster. Bundles those for browsers into the engine
 * that reports contain, and into the page of `hongbao open`.
 */
export async function bundle(): Promise<void> {
  await bundleForNode();
  const engine = await bundleForBrowsers("web/editor/worker.js", "iife");
  const page = await bundleForBrowsers("web/editor/page/main.js", "es");
  const licences = licencesOf([...engine.modules, ...page.modules]);
  const { before, after, hashes } = openPage({ code: page.code, licences });
  const { code: unpack } = await bundleForBrowsers("web/editor/page/unpacked.js", "iife", "packages");
  rmSync(FOR_BROWSERS, { recursive: true, force: true });
  mkdirSync(FOR_BROWSERS);
  // Reports take the engine from open.html, so that the package has it only once.
  const withoutEngine = packed(`${before}${engineElement(HERE)}${after}`);
  writeFileSync(`${FOR_BROWSERS}what-if.json`, JSON.stringify({ hashes, unpack, page: withoutEngine }));
  writeFileSync(`${FOR_BROWSERS}open.html`, `${before}${engineElement(packed(engine.code))}${after}`);
}
