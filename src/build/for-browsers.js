import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";

const pathOf = (path) => fileURLToPath(new URL(path, import.meta.url));
const { version } = JSON.parse(readFileSync(pathOf("../../package.json"), "utf8"));

/** Parts of vega that no chart uses, such as geographic maps, readers of CSV, selections and word clouds. */
const UNUSED =
  /^(?:d3-geo|topojson-client|d3-dsv|d3-force|d3-delaunay|vega-(?:crossfilter|force|geo|hierarchy|label|projection|regression|selections|voronoi|wordcloud))$/;
const NOTHING = "\0nothing";

/** Colour palettes that vega parses at its start. The charts define their own colours, so these are replaced by empty lists. */
const PALETTES = "\0palettes";
const PALETTE_NAMES = [
  "Set3",
  "Set2",
  "Set1",
  "Pastel2",
  "Pastel1",
  "Paired",
  "Observable10",
  "Dark2",
  "Category10",
  "Accent",
];

/** The transforms of vega-transforms that charts need. The others, such as statistics, are left out. */
const TRANSFORMS = "\0transforms";
const TRANSFORM_NAMES = [
  "Aggregate",
  "Collect",
  "Compare",
  "Expression",
  "Extent",
  "Field",
  "Filter",
  "Formula",
  "Key",
  "MultiExtent",
  "MultiValues",
  "Params",
  "Proxy",
  "Relay",
  "Sieve",
  "TupleIndex",
  "Values",
];

/** Functions that a page never calls, because they create JSON Schemas. Empty ones replace them. */
const UNCALLED = /zod\/v4\/core\/(?:to-json-schema|json-schema-processors)\.js$/;
const EXPORTS = /^export (?:const|function) (\w+)/gm;

/** `NAME.browser.ts` replaces `NAME.ts`, which needs Node.js. */
function inBrowsers(wanted, importer) {
  if (!wanted.startsWith(".") || importer === undefined) return undefined;
  const file = resolve(dirname(importer), wanted).replace(/\.js$/, ".browser.js");
  return existsSync(file) ? file : undefined;
}

/** Browsers decode all code pages themselves. */
const CODE_PAGES = "\0code-pages";
const DECODER = `const decoder = (name) => new TextDecoder(name);
export default {
  decode: (bytes, name) => decoder(name).decode(bytes),
  encodingExists(name) { try { return decoder(name) !== undefined; } catch { return false; } },
};`;

/** The only generator of seedrandom that the engine uses. */
const GENERATORS = "\0generators";

const forBrowsers = {
  name: "for-browsers",
  resolveId(wanted, importer) {
    if (wanted === "node:path") return this.resolve("pathe", pathOf("./"));
    if (wanted === "vega" && importer?.endsWith("draw.js")) return pathOf("../what-if/vega.js");
    // Vega-lite depends on an older version.
    if (wanted === "vega-expression") return this.resolve(wanted, pathOf("../what-if/vega.js"));
    if (wanted === "vega-transforms") return TRANSFORMS;
    if (wanted === "seedrandom") return GENERATORS;
    if (wanted === "iconv-lite") return CODE_PAGES;
    if (wanted === "d3-scale-chromatic") return PALETTES;
    return UNUSED.test(wanted) ? NOTHING : inBrowsers(wanted, importer);
  },
  load(id) {
    if (id === CODE_PAGES) return DECODER;
    if (id === GENERATORS) {
      const file = pathOf("../../node_modules/seedrandom/lib/tychei.js");
      return `import tychei from ${JSON.stringify(file)}; export default { tychei };`;
    }
    if (id === TRANSFORMS)
      return TRANSFORM_NAMES.map((name) => {
        const file = pathOf(`../../node_modules/vega-transforms/src/${name}.js`);
        return `export { default as ${name.toLowerCase()} } from ${JSON.stringify(file)};`;
      }).join("");
    if (id === PALETTES) return PALETTE_NAMES.map((name) => `export const scheme${name} = [];`).join("");
    if (UNCALLED.test(id))
      return Array.from(
        readFileSync(id, "utf8").matchAll(EXPORTS),
        ([, name]) => `export const ${name} = () => {};`,
      ).join("");
    return id === NOTHING ? "module.exports = {};" : undefined;
  },
};

/**
 * Bundles a compiled module and everything that it imports into one script for browsers.
 *
 * @param input path in `dist`
 * @param format "iife" for a worker, "es" for a page
 * @param name the global variable with the module's exports, for an "iife"
 * @returns the script, and the files that it contains
 */
export async function bundleForBrowsers(input, format, name) {
  const { output } = await build({
    input: pathOf(`../../dist/${input}`),
    platform: "browser",
    output: { format, minify: true, ...(name === undefined ? {} : { name }) },
    transform: {
      define: { HONGBAO_VERSION: JSON.stringify(version) },
      inject: { Buffer: ["buffer/", "Buffer"] },
    },
    write: false,
    plugins: [forBrowsers],
    logLevel: "warn",
    // Imports that browsers lack must not stay in the bundle.
    onLog: (level, log, tell) => tell(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
  });
  const [{ code, moduleIds }] = output;
  return { code, modules: moduleIds };
}
