import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { type Arguments, textOption } from "../command.ts";
import { InputError } from "../input-error.ts";

/** The number of threads of `--workers N`, by default the number of cores that this process may use. */
export function workersOption(args: Arguments, usual: number = allowedCores()): number {
  const text = textOption(args, "workers");
  if (text === undefined) return usual;
  const workers = /^\d+$/.test(text.trim()) ? Number(text) : 0;
  if (workers >= 1 && workers <= 256) return workers;
  throw new InputError(`--workers: found "${text}", expected a whole number from 1 to 256`);
}

/**
 * Number of cores that this process may use, limited by its container's CPU quota.
 * Node.js itself respects the quota only from version 22 on.
 *
 * @param root the folder that contains `proc` and `sys`
 */
export function allowedCores(cores: number = availableParallelism(), root = "/"): number {
  return Math.max(1, Math.floor(Math.min(cores, ...quotas(root))));
}

/** The quotas [cores] of this process's control group and of the groups around it, in either version of cgroups. */
function quotas(root: string): number[] {
  const groups = read(join(root, "proc/self/cgroup")).matchAll(/^\d+:([^:]*):(\/.*)$/gm);
  return [...groups].flatMap(([, controllers = "", path = ""]) => {
    if (controllers === "")
      return pathAndParents(path).map((group) => quotaV2(join(root, "sys/fs/cgroup", group)));
    if (!controllers.split(",").includes("cpu")) return [];
    return pathAndParents(path).map((group) => quotaV1(join(root, "sys/fs/cgroup/cpu", group)));
  });
}

/** A path and its parents. In a container, the path may be that on the host, of which only the top exists here, so all are tried. */
function pathAndParents(path: string): string[] {
  return path === "/" ? [path] : [path, ...pathAndParents(dirname(path))];
}

/** Cores in `cpu.max`: `200000 100000` means 200,000 µs of CPU time per 100,000 µs, `max 100000` no quota. */
function quotaV2(group: string): number {
  const [quota, period] = read(join(group, "cpu.max")).split(" ");
  return share(quota, period);
}

function quotaV1(group: string): number {
  return share(read(join(group, "cpu.cfs_quota_us")), read(join(group, "cpu.cfs_period_us")));
}

function share(quota: string | undefined, period: string | undefined): number {
  const cores = Number.parseInt(quota ?? "", 10) / Number.parseInt(period ?? "", 10);
  return cores > 0 ? cores : Number.POSITIVE_INFINITY;
}

function read(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
