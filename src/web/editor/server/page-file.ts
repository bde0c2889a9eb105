import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { inPackage } from "../../../result/in-package.ts";
import { escaped } from "../../../result/text/escaped.ts";
import { InputError } from "../../../scenario/input-error.ts";
import type { ScenarioFile } from "./scenario-file.ts";

/** The offline page of this package. */
export function pageFile(): string {
  const file = fileURLToPath(inPackage("dist/browser/open.html"));
  if (existsSync(file)) return file;
  throw new InputError("The page is missing: run `npm run build` in hongbao's folder");
}

/** The page for a file of the server. It knows the file's name, and an id by which it finds unsaved edits after a restart. */
export function pageFor(file: ScenarioFile | undefined): string {
  const page = readFileSync(pageFile(), "utf8");
  if (file === undefined) return page;
  const id = createHash("sha256").update(file.path).digest("hex");
  return page.replace(
    "</head>",
    () => `<meta name="hongbao-file" content="${escaped(basename(file.path))}" data-id="${id}">\n</head>`,
  );
}
