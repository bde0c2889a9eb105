// npm runs this after it has installed a checkout. `npx` prepares a clone before each command, so package.json skips this
// for `npx` if there is a build.
import { rmSync } from "node:fs";
import { STAMP } from "./files.ts";

const command = process.env.npm_command ?? "";

// The bundles contain packages, which an install may have replaced.
if (["ci", "install-ci-test", "install"].includes(command)) rmSync(STAMP, { force: true });
const { hasNewBundles } = await import("./build.ts");

// A clone needs no declarations. For a git address, npm runs `npm install` and packs the result.
const isClone = ["ci", "install-ci-test", "exec"].includes(command);
if (hasNewBundles && !isClone) await import("./declarations.ts");
