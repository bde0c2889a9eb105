import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type BuildOptions, build, type Plugin } from "rolldown";

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const NUMBER_TEXT = pathOf("../../dist/result/number-text.js");
const WITHOUT_CANVAS = pathOf("../../node_modules/vega-canvas/build/vega-canvas.browser.js");

/** Files beside the script. A report contains the functions of `number-text` as text, so the bundler must not rename them. */
const BESIDE = ["vega", "vega-lite", "number-text"];

/** What the script loads when a command first needs it. */
const ON_DEMAND = new Map([
  ...["piscina", "bullmq", "ioredis"].map((name) => [name, name] as const),
  ...BESIDE.map((name) => [name, `./${name}.cjs`] as const),
]);
/** Functions of packages that only help texts need. These packages are slow to load, so the first call loads them. */
const FOR_HELP = ["cliui", "string-width"];

const LOADED = "\0loaded:";
const FIRST_CALL = "\0first-call:";

const onDemand: Plugin = {
  name: "on-demand",
  resolveId(wanted, importer, { kind }) {
    if (importer?.startsWith(LOADED)) return { id: wanted, external: true };
    if (kind === "require-call") return undefined;
    const name = basename(wanted, ".js");
    if (ON_DEMAND.has(name)) return LOADED + ON_DEMAND.get(name);
    return FOR_HELP.includes(wanted) && /[\\/]yargs[\\/]/.test(importer ?? "")
      ? FIRST_CALL + wanted
      : undefined;
  },
  load(id) {
    const [prefix, name] = [LOADED, FIRST_CALL].flatMap((start) =>
      id.startsWith(start) ? [start, JSON.stringify(id.slice(start.length))] : [],
    );
    if (prefix === undefined) return undefined;
    return prefix === LOADED
      ? `module.exports = require(${name});`
      : // Some packages export the function itself to CommonJS.
        `module.exports = (...words) => { const it = require(${name}); return (it.default ?? it)(...words); };`;
  },
};

/** Vega looks for a package that measures text, and waits for it, which a script cannot do. */
const withoutCanvas: Plugin = {
  name: "without-canvas",
  resolveId: (wanted) => (wanted === "vega-canvas" ? WITHOUT_CANVAS : undefined),
};

/** Characters beyond ASCII are escaped, because V8 then needs one byte for each character of the script. */
const ascii = (code: string): string =>
  code.replace(/[^\0-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);

/**
 * Bundles the command line into one script, `command-line.cjs`. With the compile cache of Node.js, `capacity` prints its sizing sheet about
 * a tenth sooner from this script than from the 200 chunks that it would load from a bundle of modules.
 *
 * @param input the compiled module of the command line
 * @param folder the folder of the bundle
 * @param plugins plugins of the bundle's other files
 */
export async function bundleCommandLine(
  input: string,
  folder: string,
  plugins: readonly Plugin[],
): Promise<void> {
  const common: BuildOptions = {
    platform: "node",
    checks: { ineffectiveDynamicImport: false },
    logLevel: "warn",
  };
  // A package of yargs looks for modules beside itself, which no command uses.
  const define = { "import.meta.resolve": "undefined" };
  await build({
    ...common,
    input: Object.fromEntries(BESIDE.map((name) => [name, name === "number-text" ? NUMBER_TEXT : name])),
    plugins: [withoutCanvas],
    output: {
      dir: folder,
      format: "cjs",
      entryFileNames: "[name].cjs",
      chunkFileNames: "[name].cjs",
      minify: true,
    },
  });
  const { output } = await build({
    ...common,
    input,
    transform: { define },
    experimental: { attachDebugInfo: "none" },
    plugins: [onDemand, ...plugins],
    output: {
      dir: folder,
      format: "cjs",
      codeSplitting: false,
      sourcemap: true,
      sourcemapExcludeSources: true,
      comments: false,
    },
    write: false,
  });
  const file = join(folder, "command-line.cjs");
  const [{ code, map }] = output;
  writeFileSync(file, `${ascii(code)}\n//# sourceMappingURL=command-line.cjs.map\n`);
  writeFileSync(`${file}.map`, String(map));
}
