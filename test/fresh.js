// Builds anew where a source has changed since: the compiler itself takes seconds to find out that none has.
import { spawnSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const changedMs = (...path) => statSync(join(ROOT, ...path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
const isOld = (name) => changedMs("dist", name.replace(/ts$/, "js")) < changedMs("src", name);

const isBundled = changedMs("dist", "bundle", "main.js") > 0;

if (
  !isBundled ||
  readdirSync(join(ROOT, "src"), { recursive: true }).some((name) => name.endsWith(".ts") && isOld(name))
)
  process.exitCode =
    // On Windows, only a shell can start npm.
    spawnSync("npm run build --silent", { shell: true, cwd: ROOT, stdio: "inherit" }).status ?? 1;
