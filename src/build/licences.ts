import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";

/** The folder of a module's package; undefined for own modules, and for virtual modules, whose names begin with NUL. */
export const packageFolder = (id: string): string | undefined =>
  /^[^\0]*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0];

/** The licences of the packages in a bundle: each text once, below the packages that it is for. */
export function licencesOf(modules: readonly string[]): string {
  const folders = new Set(modules.flatMap((id) => packageFolder(id)?.replaceAll(sep, "/") ?? []));
  const packages = new Map<string, string[]>();
  for (const folder of [...folders].sort()) {
    const { name, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as {
      name: string;
      license: string;
    };
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    const text = file === undefined ? `Licence: ${license}` : readFileSync(join(folder, file), "utf8");
    const plain = text.trim().replaceAll("\r\n", "\n");
    packages.getOrInsert(plain, []).push(name);
  }
  const all = [...packages].map(([text, names]) => `${names.join(", ")}\n\n${text}`);
  return all.join("\n\n----\n\n").replaceAll("<", "\u2039").replaceAll(">", "\u203a");
}
