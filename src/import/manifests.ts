import { basename, dirname, extname, resolve } from "node:path";
import { type Document, isMap, parseAllDocuments, visit } from "yaml";
import { isJsonRecord } from "../result/resolved.ts";
import { InputError } from "../scenario/input-error.ts";
import { syntaxErrorText } from "../scenario/text/foreign-yaml.ts";
import { withPlainBlanks } from "../scenario/text/odd-text.ts";
import { depthOf } from "../scenario/text/yaml-depth.ts";

/** An object of Kubernetes, as `kubectl get -o yaml` or `helm template` prints it. */
export interface Manifest {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  /** Replaces the namespace if objects of several files have equal names and no namespace. */
  readonly space?: string;
  readonly spec: Part;
  /** What the cluster reports; empty in manifests that were not saved from a cluster. */
  readonly status: Part;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  /** When the cluster created it, in UTC; undefined in manifests that were not saved from a cluster. */
  readonly createdAt?: string | undefined;
  /** The object that created it, such as the Deployment of a ReplicaSet. */
  readonly owner: { readonly kind: string; readonly name: string } | undefined;
  /** The name of the file that holds it, without its folder. */
  readonly file: string;
  /** The name of that file's folder. */
  readonly folder: string;
}

/** A part of a manifest that is not yet checked. */
export type Part = Readonly<Record<string, unknown>>;

/** The part of a manifest at a path; an empty part if there is none. */
export function partAt(part: Part, ...path: readonly string[]): Part {
  const found = path.reduce<unknown>((part, key) => (isJsonRecord(part) ? part[key] : undefined), part);
  return isJsonRecord(found) ? found : {};
}

/** The parts in a list of a manifest. */
export const partsIn = (list: unknown): Part[] => (Array.isArray(list) ? list.filter(isJsonRecord) : []);

/**
 * Reads the manifests in a text: YAML with any number of documents, JSON, and lists of manifests. Other documents are skipped.
 *
 * @throws InputError naming the line and what to do
 */
export function manifestsIn(text: string, file: string): Manifest[] {
  if (depthOf(text) > DEPTH_MAX) throw new InputError(`${file} is refused: it is nested too deeply`);
  const plain = withPlainBlanks(text).replace(FENCE, "#");
  const documents = parseAllDocuments(plain, { logLevel: "silent", uniqueKeys: false, merge: true });
  const all = Array.isArray(documents) ? documents : [];
  return all.flatMap((document) => {
    const [error] = document.errors;
    const at = error?.pos[0] ?? templateAt(document);
    if (at === undefined) return objectsIn(jsonOf(document, file), file);
    const line = plain.slice(0, at).split("\n").length;
    const isTemplate = error === undefined || text.includes("{{");
    const why = isTemplate ? "this is a template. Save the output of: helm template" : syntaxErrorText(error);
    throw new InputError(`${file}:${line}: ${why}`);
  });
}

/** Levels of a text that the recursive parser can read. */
const DEPTH_MAX = 1000;
/** The lines around a block of Markdown. */
const FENCE = /^```.*$/gm;

/** The value of a document, with its aliases replaced. */
function jsonOf(document: Document, file: string): unknown {
  try {
    const value = document.toJS({ maxAliasCount: 1000 });
    // An alias of a list within that list would make it endless.
    JSON.stringify(value);
    return value;
  } catch (error) {
    if (error instanceof ReferenceError && error.message.startsWith("Unresolved"))
      throw new InputError(
        `${file}: not valid YAML: a value that begins with * needs quotes, or an anchor before it`,
      );
    throw new InputError(`${file} is refused: its YAML aliases expand to too many values`);
  }
}

/** A placeholder of a template: YAML reads {{ .Values.name }} as a map that is a key. */
function templateAt(document: Document): number | undefined {
  let at: number | undefined;
  visit(document, {
    Pair: (_, { key }) => {
      if (isMap(key)) at ??= key.range?.[0];
    },
  });
  return at;
}

function objectsIn(json: unknown, file: string): Manifest[] {
  if (!isJsonRecord(json)) return [];
  const { kind, metadata, items, apiVersion } = json;
  if (Array.isArray(items)) return items.flatMap((item) => objectsIn(item, file));
  if (!kind && apiVersion !== undefined && isJsonRecord(metadata))
    throw new InputError(`${file}: ${String(metadata.name)} has no kind, such as Deployment`);
  if (typeof kind !== "string" || !isJsonRecord(metadata) || typeof metadata.name !== "string") return [];
  const { name, namespace, labels, annotations, creationTimestamp } = metadata;
  const [owner] = partsIn(metadata.ownerReferences);
  return [
    {
      // A Service of Knative has servers of its own, unlike one of Kubernetes.
      kind: String(apiVersion).startsWith("serving.knative.dev/") ? `Knative ${kind}` : kind,
      name,
      file: basename(file),
      folder: basename(dirname(resolve(file))),
      namespace: typeof namespace === "string" ? namespace : undefined,
      spec: partAt(json, "spec"),
      status: partAt(json, "status"),
      labels: wordsIn(labels),
      annotations: wordsIn(annotations),
      createdAt: typeof creationTimestamp === "string" ? creationTimestamp : undefined,
      owner: owner === undefined ? undefined : { kind: String(owner.kind), name: String(owner.name) },
    },
  ];
}

/** The labels in a map. */
export function wordsIn(labels: unknown): Record<string, string> {
  return isJsonRecord(labels)
    ? Object.fromEntries(Object.entries(labels).map(([label, word]) => [label, String(word)]))
    : {};
}

/**
 * Tells apart servers and Services of the same name. Without a namespace, each file was applied to one of its own. Copies of an object count
 * once.
 */
export function separated(all: readonly Manifest[]): Manifest[] {
  const keyOf = ({ kind, name, namespace, space }: Manifest) => `${kind} ${namespace ?? space ?? ""}/${name}`;
  const once = [
    ...new Map(
      all.map((manifest) => [`${keyOf(manifest)} ${JSON.stringify(manifest.spec)}`, manifest]),
    ).values(),
  ];
  const pathOf = ({ folder, file }: Manifest) => `${folder}/${file}`;
  const clashing = [...Map.groupBy(once, keyOf).values()].filter(
    (same) =>
      same.some((manifest) => manifest.namespace === undefined && podSpecOf(manifest) !== undefined) &&
      new Set(same.map(pathOf)).size > 1,
  );
  const files = new Set(clashing.flat().map(pathOf));
  const spaceOf = ({ file, folder }: Manifest) =>
    clashing.flat().some((other) => other.file === file && other.folder !== folder)
      ? folder
      : basename(file, extname(file));
  const inSpaces = once.map((manifest) =>
    manifest.namespace === undefined && files.has(pathOf(manifest))
      ? { ...manifest, space: spaceOf(manifest) }
      : manifest,
  );
  // Of two objects in one file, Kubernetes keeps the last.
  return [...new Map(inSpaces.map((manifest) => [keyOf(manifest), manifest])).values()];
}

/** Kinds whose pods end by themselves. */
const ENDING: readonly string[] = ["Job", "CronJob", "PodTemplate"];

/** The pods that a manifest starts: those of a Deployment, a StatefulSet, a DaemonSet or any other kind with a template; undefined if it starts none. */
export function podSpecOf({ kind, spec }: Manifest): Part | undefined {
  const pod = partAt(spec, "template", "spec");
  return ENDING.includes(kind) || kind.startsWith("Knative ") || !Array.isArray(pod.containers)
    ? undefined
    : pod;
}
