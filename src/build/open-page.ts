import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { WhatIfAssets } from "../report/assets.ts";
import { unlessOldBrowser } from "../report/old-browser.ts";
import { startingSystems } from "./starting-systems.ts";

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const hashOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** The colours, the map, the strips, the form and the survey are those of reports. */
const STYLES = [
  "../report/style/tokens.css",
  "../report/style/system-map.css",
  "../report/style/form.css",
  "../report/style/strips.css",
  "../report/style/failures.css",
  ...["base", "layout", "panel", "map", "answer", "survey", "run", "dialogs"].map(
    (name) => `../web/editor/page/style/${name}.css`,
  ),
  "../web/editor/page/rehearsal/style.css",
];

interface OpenPage {
  /** The page before and after the engine's element. */
  readonly before: string;
  readonly after: string;
  /** How a policy names the page's script and style. */
  readonly hashes: WhatIfAssets["hashes"];
}

/**
 * The page of `hongbao open`, without its engine. Its policy allows only its own scripts and style, and connections to the server that it
 * comes from.
 */
export function openPage({ code, licences }: { code: string; licences: string }): OpenPage {
  // Inside an element, only these two end a script or change how it is read.
  const script = code.replaceAll("</script", "<\\/script").replaceAll("<!--", "<\\!--");
  const style = STYLES.map(read).join("");
  const check = unlessOldBrowser("body", "hongbao’s editor");
  const hashes = { script: `${hashOf(check)} ${hashOf(script)}`, style: hashOf(style) };
  const policy = [
    "default-src 'none'",
    `script-src ${hashes.script}`,
    "worker-src blob:",
    `style-src ${hashes.style}`,
    "img-src blob: data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  const head = `<meta http-equiv="Content-Security-Policy" content="${policy}">\n<style>${style}</style>\n</head>`;
  // In JSON, the sign that begins an element can be escaped.
  const systems = JSON.stringify(startingSystems()).replaceAll("<", "\\u003c");
  const [before, after] = read("../web/editor/page/page.html")
    .replace("</head>", () => head)
    .split("</body>");
  return {
    hashes,
    before: `${before}<script type="application/json" id="systems">${systems}</script>\n<script type="text/plain" id="licences">${licences}</script>\n`,
    after: `<script>${check}</script>\n<script type="module">${script}</script>\n</body>${after}`,
  };
}

/** The element that `startEngine` of the page reads. */
export const engineElement = (engine: string): string =>
  `<script type="text/plain" id="engine">${engine}</script>\n`;
