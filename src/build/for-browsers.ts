import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import iconv from "iconv-lite";
import { build, type Plugin } from "rolldown";

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** `NAME.browser.ts` replaces `NAME.ts`, which needs Node.js. */
function inBrowsers(wanted: string, importer: string | undefined): string | undefined {
  if (!wanted.startsWith(".") || importer === undefined) return undefined;
  const file = resolve(dirname(importer), wanted).replace(/\.js$/, ".browser.js");
  return existsSync(file) ? file : undefined;
}

/** Names that browsers know, at least one for each of their code pages. */
const LABELS = [
  ...["utf-8", "utf-16le", "utf-16be", "ibm866", "koi8-r", "koi8-u", "macintosh", "windows-874"],
  ...["gbk", "gb18030", "big5", "euc-jp", "shift_jis", "euc-kr"],
  ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((i) => `windows-125${i}`),
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 14, 15, 16].map((i) => `iso-8859-${i}`),
];
const plainName = (name: string): string => name.toLowerCase().replace(/[^0-9a-z]/g, "");

/** The browsers' name for each name of iconv-lite, which the command line uses: "shift_jis" for "cp932". */
function browserNames(): Record<string, string | undefined> {
  // The first use loads the table.
  iconv.encodingExists("utf8");
  const encodings = iconv.encodings ?? {};
  const pageOf = (name: string): string => {
    const definition = encodings[name];
    return typeof definition === "string" ? pageOf(definition) : name;
  };
  const labels = new Map(LABELS.map((label) => [pageOf(plainName(label)), label]));
  // Browsers have only the larger successors of these two.
  labels.set("cp936", "gbk").set("cp950", "big5");
  return Object.fromEntries(Object.keys(encodings).map((name) => [name, labels.get(pageOf(name))]));
}

/** Browsers decode code pages themselves. */
const CODE_PAGES = "\0code-pages";
const DECODER = `const names = ${JSON.stringify(browserNames())};
const decoder = (name) => new TextDecoder(names[(${plainName})(name)] ?? name);
export default {
  getDecoder(name) { const it = decoder(name); return { write: (bytes) => it.decode(bytes, { stream: true }), end: () => it.decode() }; },
  encodingExists(name) { try { return decoder(name) !== undefined; } catch { return false; } },
};`;

/** Vega registers all its transforms, also those for kinds of charts that no report has. */
const UNUSED_TRANSFORMS = /^vega-(?:geo|force|hierarchy|voronoi|wordcloud|crossfilter|label|regression)$/;
const NOTHING = "\0nothing";

/** No chart is a geographic map, so these packages are replaced by the names that Vega imports from them. */
const GEOGRAPHY = /^(?:d3-geo|vega-projection|topojson-client)$/;
const NO_GEOGRAPHY = "\0no-geography";
const GEOGRAPHY_NAMES = "export let projection, geoArea, geoBounds, geoCentroid, feature, mesh;";

const forBrowsers: Plugin = {
  name: "for-browsers",
  resolveId(wanted, importer) {
    if (wanted === "node:path") return this.resolve("pathe", pathOf("./"));
    if (wanted === "vega" && importer?.endsWith("draw.js")) return pathOf("../../dist/web/what-if/vega.js");
    if (wanted === "iconv-lite") return CODE_PAGES;
    if (UNUSED_TRANSFORMS.test(wanted)) return NOTHING;
    if (GEOGRAPHY.test(wanted)) return NO_GEOGRAPHY;
    return inBrowsers(wanted, importer);
  },
  load: (id) => ({ [CODE_PAGES]: DECODER, [NOTHING]: "export {};", [NO_GEOGRAPHY]: GEOGRAPHY_NAMES })[id],
};

/**
 * Bundles a compiled module and everything that it imports into one script for browsers.
 *
 * @param input path in `dist`
 * @param format "iife" for a worker, "es" for a page
 * @param name the global variable with the module's exports, for an "iife"
 * @returns the script, and the files that it contains
 */
export async function bundleForBrowsers(
  input: string,
  format: "iife" | "es",
  name?: string,
): Promise<{ code: string; modules: string[] }> {
  const { output } = await build({
    input: pathOf(`../../dist/${input}`),
    platform: "browser",
    output: { format, minify: true, ...(name === undefined ? {} : { name }) },
    transform: { inject: { Buffer: ["buffer/", "Buffer"] } },
    write: false,
    plugins: [forBrowsers],
    logLevel: "warn",
    // Imports that browsers lack must not stay in the bundle.
    onLog: (level, log, tell) => tell(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
  });
  const [{ code, moduleIds }] = output;
  return { code, modules: moduleIds };
}
