#!/usr/bin/env node
import module from "node:module";

// This file uses only syntax that Node 12 knows, so that an old Node.js prints this message and not a syntax error.
const oldest = 26;
const found = process.versions.node;

if (Number(found.split(".")[0]) < oldest) {
  fail(`hongbao needs Node.js ${oldest} or newer, but this is ${found}.`);
} else {
  // Compiled code is kept for the next start.
  module.enableCompileCache();
  // In a clone, stack traces then name the TypeScript sources. The package has no source maps, so they name the functions of its bundle.
  process.setSourceMapsEnabled(process.argv.includes("--debug"));
  import("../dist/bundle/main.js")
    .then((start) => start.load())
    .then(
      (commandLine) => commandLine.main(process.argv.slice(2)).then(exitWith),
      (error) => fail(`${whatIsMissing(error)}\n  ${error.message}`),
    );
}

function whatIsMissing(error) {
  const isPackage = error.code === "ERR_MODULE_NOT_FOUND" && /Cannot find package/.test(error.message);
  if (isPackage) return "hongbao's packages are not installed: run `npm ci`.";
  // npm builds a package from a git address, unless install scripts are disabled.
  return /[\\/]node_modules[\\/]/.test(import.meta.url)
    ? "hongbao was installed without being built: install it from its tarball, or with npm's scripts on."
    : "hongbao is not built, or its build is broken: run `npm run build`.";
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  exitWith(2);
}

function exitWith(code) {
  process.exitCode = code;
}
