import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { InputError } from "../scenario/input-error.ts";
import { formatProblem } from "../scenario/problem.ts";
import { openData } from "../scenario/read/read-source.ts";
import { type Manifest, manifestsIn, separated } from "./manifests.ts";
import { checkRendered, isSource } from "./rendered.ts";
import { type Counter, countersIn } from "./saved-counters.ts";

/** Largest file that is read [characters]. */
const SIZE_MAX = 400_000_000;
const YAML: readonly string[] = [".yaml", ".yml"];

/** The metrics and manifests in files and folders. */
export interface FilesRead {
  readonly counters: readonly Counter[];
  readonly manifests: readonly Manifest[];
  /** Reasons why the manifests may differ from those of the cluster. */
  readonly doubts?: readonly string[];
}

/**
 * Reads metrics and manifests, told apart by their content. In a folder, other files are skipped.
 *
 * @throws InputError naming a file that holds neither, and what to do
 */
export function readFiles(paths: readonly string[]): FilesRead {
  const read = paths.map((path): FilesRead => {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return readFile(path);
    // Tools leave empty files, such as a values.yaml without values.
    const files = filesIn(path).filter((file) => statSync(file).size > 0);
    const doubts = checkRendered(files, textOf);
    const manifests = files
      .filter((file) => !isSource(file))
      .flatMap((file) => manifestsIn(textOf(file), file));
    if (manifests.length === 0)
      throw new InputError(
        `${path} contains no Kubernetes manifests. Save them with: kubectl get deploy,sts,ds,cj,jobs,pods,svc,hpa -o yaml`,
      );
    return { counters: [], manifests, doubts };
  });
  return {
    counters: read.flatMap(({ counters }) => counters),
    doubts: read.flatMap(({ doubts = [] }) => doubts),
    manifests: separated(read.flatMap(({ manifests }) => manifests)),
  };
}

function readFile(file: string): FilesRead {
  const text = textOf(file);
  if (!isOfManifests(file, text))
    return { counters: usedCounters(countersIn(text, file), file), manifests: [] };
  const manifests = manifestsIn(text, file);
  if (manifests.length === 0)
    throw new InputError(
      `${file} contains no Kubernetes manifests, such as Deployments with their apiVersion, kind and metadata`,
    );
  return { counters: [], manifests };
}

const isOfManifests = (file: string, text: string): boolean =>
  YAML.includes(extname(file).toLowerCase()) || /"?apiVersion"?\s*:/.test(text);

/** Whether an input of an earlier import holds metrics. If it is gone, its name decides. */
export const holdsMetrics = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile()
    ? !isOfManifests(path, textOf(path))
    : /\.(?:json|csv)(?:\.gz)?$/i.test(path);

const USED = /^(?:traces_service_graph_request|istio_request|container_cpu_usage_seconds)/;

function usedCounters(counters: readonly Counter[], file: string): readonly Counter[] {
  if (counters.some(({ name }) => USED.test(name))) return counters;
  throw new InputError(
    `${file} contains ${counters[0]?.name}, expected metrics of a service graph, of Istio or of containers. hongbao import --help shows how to save them`,
  );
}

function textOf(file: string): string {
  const source = openData(file, SIZE_MAX);
  const text = "problem" in source ? { problems: [source.problem] } : source.whole();
  if (typeof text === "string") return text;
  const problems = text.problems.map((problem) =>
    formatProblem({ ...problem, expected: "saved metrics or manifests" }),
  );
  throw new InputError(problems.join("\n"));
}

/** Manifests in a folder and in folders within it, in the order of their names. */
function filesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => !/^\.|^node_modules$/.test(name),
  );
  return entries
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesIn(path);
      if (entry.isFile() && isMetrics(path))
        throw new InputError(
          `${path} contains metrics: pass it as a separate argument, because a folder is searched for manifests only`,
        );
      const isYaml = isSource(path) || YAML.includes(extname(entry.name).toLowerCase());
      return isYaml && existsSync(path) && statSync(path).isFile() ? [path] : [];
    });
}

const isMetrics = (file: string): boolean =>
  /\.json$/i.test(file) && /"resultType"/.test(readFileSync(file, "utf8").slice(0, START));

/** Part of a file that shows what it holds [characters]. */
const START = 1000;
