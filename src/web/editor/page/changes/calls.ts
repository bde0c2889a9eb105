import { memberId, ownerOf, segmentsOf, withoutOwner } from "../../../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../../../result/resolved.ts";
import type { EditedText, Path } from "../../../../scenario/edit/edited-text.ts";
import { perSecond } from "../fields/typed-values.ts";
import { DATABASE_CALL } from "./blueprints.ts";

/** A part's section and name: `["services", "shop"]`. */
export type PartPath = readonly [section: string, name: string];

export const partPath = (id: string): PartPath => [ownerOf(id), withoutOwner(id)];

/** Work without any call, which only says that a request takes time. */
const PLACEHOLDER = { logic: "1ms" };

/** The lists of work of a part: one, or one for each kind of request. */
export function worksOf(file: EditedText, [section, name]: PartPath): Path[] {
  const path = [section, name, "does"];
  const kinds = file.keys(...path);
  return kinds.length === 0 ? [path] : kinds.map((kind) => [...path, kind]);
}

/** Every step below a value, and its path. */
export function stepsIn(value: unknown, path: Path): { step: JsonRecord; path: Path }[] {
  if (Array.isArray(value)) return value.flatMap((item, i) => stepsIn(item, [...path, i]));
  if (!isJsonRecord(value)) return [];
  const below = Object.entries(value).flatMap(([key, member]) => stepsIn(member, [...path, key]));
  return [{ step: value, path }, ...below];
}

/** The part that a step calls, or the queue that it fills. */
export const targetOf = ({ call, publish }: JsonRecord): string | undefined =>
  call === undefined && publish === undefined ? undefined : ownerOf(String(call ?? publish));

export const hasCall = (value: unknown, target: string): boolean =>
  stepsIn(value, []).some(({ step }) => targetOf(step) === target);

/** Whether a step writes to one of the `databases`. */
export function isWrite(file: EditedText, { call }: JsonRecord): boolean {
  const [database = "", query = ""] = segmentsOf(String(call));
  return file.keys("databases", database, "writes").includes(query);
}

/** Lets a part call another one, or fill a queue. */
export function connect(file: EditedText, from: PartPath, to: PartPath): void {
  if (from[0] === "queues") file.set([...from, "calls"], workFor(file, to, from[1]));
  else for (const path of worksOf(file, from)) addCall(file, path, from, to);
}

function addCall(file: EditedText, path: Path, from: PartPath, to: PartPath): void {
  const [section, target] = to;
  const called = section === "requests" ? target : workFor(file, to, from[1]);
  const step = section === "queues" ? { publish: target } : { call: called };
  const steps = file.value(path);
  const [first] = Array.isArray(steps) && steps.length === 1 ? steps : [];
  const isPlaceholder = from[0] === "requests" && isJsonRecord(first) && first.logic === PLACEHOLDER.logic;
  if (isPlaceholder) file.set(path, [step]);
  else file.add(path, step);
  const isDatabase = section === "databases" || file.value([...to, "maxConnections"]) !== undefined;
  const terms = [...from, "calls", target];
  if (from[0] === "services" && isDatabase && file.value(terms) === undefined) file.set(terms, DATABASE_CALL);
}

/** A service may do different work for different requests: the work with the caller's name, or else the first. */
function workFor(file: EditedText, [section, service]: PartPath, caller: string): string {
  const kinds = ["does", "reads", "writes"].flatMap((key) => file.keys(section, service, key));
  const [first] = kinds;
  return first === undefined ? service : memberId(service, kinds.includes(caller) ? caller : first);
}

/** Removes all calls from one part to another. */
export function disconnect(file: EditedText, from: PartPath, to: PartPath): void {
  const [section] = from;
  const [, target] = to;
  if (section === "queues") file.remove([...from, "calls"]);
  else removeCalls(file, from, [...from, "does"], target);
}

/** Removes the calls to a part from some of a caller's work. */
function removeCalls(file: EditedText, caller: PartPath, path: Path, target: string): void {
  const steps = stepsIn(file.value(path), path).filter(({ step }) => targetOf(step) === target);
  // From the end, so that earlier places stay valid.
  for (const { path: at } of steps.reverse()) removeStep(file, at);
  if (caller[0] !== "services" || hasCall(file.value([...caller, "does"]), target)) return;
  // Terms of a call that nobody makes are an error.
  file.remove([...caller, "calls", target]);
  if (file.value([...caller, "health", "needs"]) === target) file.remove([...caller, "health", "needs"]);
  for (const called of file.keys(...caller, "calls"))
    if (file.value([...caller, "calls", called, "whenFailed", "call"]) === target)
      file.remove([...caller, "calls", called, "whenFailed"]);
}

/** A list of work needs at least one step. */
export function removeStep(file: EditedText, path: Path): void {
  const above = path.slice(0, -1);
  const list = file.value(above);
  if (!Array.isArray(list)) file.set(path, PLACEHOLDER);
  else if (list.length > 1) file.remove(path);
  // Calls at the same time are one step: `all: [call: shop]`.
  else if (above.at(-1) === "all") removeStep(file, above.slice(0, -1));
  else file.set(above, [PLACEHOLDER]);
}

/** Whether the work for a kind of request includes a call. */
interface RequestNeed {
  readonly request: string;
  readonly isNeeded: boolean;
}

/** For each kind of request that users send to a service: whether it needs a call. Empty if there is only one kind, or if others call the service, too. */
export function needsOf(file: EditedText, service: string, target: string): RequestNeed[] {
  const callers = file.keys("requests").filter((name) => hasCall(file.value(["requests", name]), service));
  const does = file.value(["services", service, "does"]);
  const isShared = file.keys("services").some((name) => hasCall(file.value(["services", name]), service));
  const isKnown = Array.isArray(does)
    ? !isShared
    : isJsonRecord(does) && callers.every((name) => Object.hasOwn(does, name));
  if (callers.length < 2 || !isKnown) return [];
  return callers.map((request) => ({
    request,
    isNeeded: hasCall(isJsonRecord(does) ? does[request] : does, target),
  }));
}

/** The kinds of request that need a call, the rarest first: orders, then page views. */
export function rarestFirst(file: EditedText, service: string, target: string): string[] {
  const rateOf = (request: string) => perSecond(file.value(["traffic", request, "background", 0, "rate"]));
  return needsOf(file, service, target)
    .flatMap(({ request, isNeeded }) => (isNeeded ? request : []))
    .reverse()
    .sort((a, b) => rateOf(a) - rateOf(b));
}

/** Lets a service make a call for a kind of request, or not. */
export function setNeed(
  file: EditedText,
  service: string,
  to: PartPath,
  request: string,
  isNeeded: boolean,
): void {
  const own = ownWork(file, service, to[1], request);
  if (isNeeded) addCall(file, own, ["services", service], to);
  else removeCalls(file, ["services", service], own, to[1]);
}

/** The work of a service for a kind of request. The first time, each kind gets work of its own. */
export function ownWork(file: EditedText, service: string, target: string, request: string): Path {
  const path = ["services", service, "does"];
  const does = file.value(path);
  if (Array.isArray(does)) {
    const kinds = needsOf(file, service, target).map((need) => need.request);
    file.set(path, Object.fromEntries(kinds.map((kind) => [kind, does])));
    for (const kind of kinds) callWork(file, kind, service);
  }
  return [...path, request];
}

/** A call that no cache answers. */
const PAST_CACHE = "0%";

/** For each kind of request that needs a call: whether the caller's cache may answer it. */
export function cachedFor(
  file: EditedText,
  service: string,
  target: string,
): { readonly request: string; readonly isCached: boolean }[] {
  const does = file.value(["services", service, "does"]);
  return needsOf(file, service, target).flatMap(({ request, isNeeded }) => {
    const work = isJsonRecord(does) ? does[request] : does;
    const steps = stepsIn(work, []).filter(({ step }) => targetOf(step) === target && !isWrite(file, step));
    return isNeeded ? [{ request, isCached: steps.some(({ step }) => step.hit !== PAST_CACHE) }] : [];
  });
}

/** Lets the cache answer a kind of request, or not: orders may need fresh data. */
export function setCached(
  file: EditedText,
  service: string,
  target: string,
  request: string,
  isCached: boolean,
): void {
  const own = ownWork(file, service, target, request);
  for (const { step, path } of stepsIn(file.value(own), own)) {
    if (targetOf(step) !== target || isWrite(file, step)) continue;
    if (isCached) file.remove([...path, "hit"]);
    else file.set([...path, "hit"], PAST_CACHE);
  }
}

/** Removes the cache of a call, and the hit rates of single steps. */
export function removeCache(file: EditedText, service: string, target: string): void {
  const does = ["services", service, "does"];
  for (const { step, path } of stepsIn(file.value(does), does))
    if (targetOf(step) === target) file.remove([...path, "hit"]);
  file.remove(["services", service, "calls", target, "cache"]);
}

/** Lets users' requests call the service's work with their own name. */
function callWork(file: EditedText, request: string, service: string): void {
  const path = ["requests", request, "does"];
  for (const { step, path: at } of stepsIn(file.value(path), path))
    if (step.call === service) file.set([...at, "call"], memberId(service, request));
}
