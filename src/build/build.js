// Builds the program, without checking types, unless the build is up to date. `npm start` and the tests begin with it.
import { join } from "node:path";
import { changedMs, DIST, PAGE, ROOT, SRC, sourceNames } from "./files.js";

const builtMs = changedMs(join(DIST, "bundle", "main.js")) > 0 ? changedMs(PAGE) : 0;
const inputs = [join(ROOT, "package-lock.json"), ...sourceNames().map((name) => join(SRC, name))];

if (inputs.some((file) => changedMs(file) > builtMs)) {
  // The bundler is slow to load, and an up-to-date build does not need it.
  const { compile } = await import("./compile.js");
  const { bundle } = await import("./bundle.js");
  compile();
  await bundle();
}
