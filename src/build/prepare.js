// npm runs this after it has installed a checkout. `npx` prepares a clone before each command, so package.json skips this
// for `npx` if there is a build.
import { hasNewBundles } from "./build.js";

// A clone needs no declarations. For a git address, npm runs `npm install` and packs the result.
const isClone = ["ci", "install-ci-test", "exec"].includes(process.env.npm_command);
if (hasNewBundles && !isClone) await import("./declarations.js");
