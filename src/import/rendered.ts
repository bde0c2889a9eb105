import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { parse } from "yaml";
import { commandText } from "../result/text/command-text.ts";
import { InputError } from "../scenario/input-error.ts";
import { portablePath } from "../scenario/text/portable-path.ts";

const KUSTOMIZATION = /(?:^|[\\/])kustomization(?:\.ya?ml)?$/i;
const CHART = /(?:^|[\\/])Chart\.ya?ml$/;

export const isSource = (file: string): boolean => KUSTOMIZATION.test(file) || CHART.test(file);

/**
 * Refuses the sources of manifests, which kustomize or Helm still changes.
 *
 * @param files all files of a folder
 * @returns a doubt if only included kustomizations change the manifests
 * @throws InputError with the command that writes the manifests
 */
export function checkRendered(files: readonly string[], textOf: (file: string) => string): string[] {
  const chart = files.find((file) => CHART.test(file));
  if (chart !== undefined)
    throw new InputError(
      `${dirname(chart)} is a Helm chart. Save its manifests, with the name and the values of your release: helm template NAME ${commandText([portablePath(dirname(chart))])} -f VALUES.yaml > k8s.yaml`,
    );
  const all = files
    .filter((file) => KUSTOMIZATION.test(file))
    .map((file) => ({ folder: dirname(file), parts: partsOf(textOf(file)) }));
  const isIncluded = (folder: string) =>
    all.some((other) => other.parts.included.some((path) => resolve(other.folder, path) === resolve(folder)));
  const first = all.filter(({ folder }) => !isIncluded(folder));
  if (all.every(({ folder, parts }) => isPlain(folder, parts))) return [];
  if (first.every(({ folder, parts }) => isPlain(folder, parts)))
    return [
      "an included kustomization may change the manifests, which were read unchanged: import the output of kubectl kustomize",
    ];
  const commands = first.map(
    ({ folder }) => `kubectl kustomize ${commandText([portablePath(folder)])} > k8s.yaml`,
  );
  throw new InputError(
    `kustomize changes the manifests in ${first.map(({ folder }) => folder).join(", ")}. Save the result: ${commands.join(", or ")}`,
  );
}

interface Parts {
  /** Files and folders whose manifests it takes. */
  readonly included: readonly string[];
  readonly changes: boolean;
}

function partsOf(text: string): Parts {
  let json: unknown;
  try {
    json = parse(text, { logLevel: "silent" });
  } catch {
    // The error would quote a value, which may be a password. kustomize reports it.
    return { included: [], changes: true };
  }
  if (typeof json !== "object" || json === null) return { included: [], changes: false };
  const { apiVersion, kind, metadata, resources, ...changes } = json as Record<string, unknown>;
  return {
    included: Array.isArray(resources) ? resources.map(String) : [],
    changes: Object.keys(changes).length > 0,
  };
}

/** Whether a kustomization only lists manifests of its own folder, so that these are already what the cluster gets. */
const isPlain = (folder: string, { included, changes }: Parts): boolean =>
  !changes &&
  included.every(
    (path) => !relative(folder, join(folder, path)).startsWith("..") && existsSync(join(folder, path)),
  );
