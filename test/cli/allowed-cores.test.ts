import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { allowedCores } from "../../src/cli/options/workers-option.ts";

let root = "";
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "hongbao-cores-"));
  return () => rmSync(root, { recursive: true, force: true });
});

const V1 = "5:cpuset:/\n4:cpu,cpuacct:/docker/1a2b\n0::/docker/1a2b\n";

const cases: [rule: string, files: Record<string, string>, cores: number][] = [
  ["Without control groups, all cores may be used.", {}, 8],
  [
    "A quota of two cores allows two.",
    { "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/cpu.max": "200000 100000\n" },
    2,
  ],
  [
    "A group without a quota allows all cores.",
    { "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/cpu.max": "max 100000\n" },
    8,
  ],
  [
    "A quota of half a core still allows one.",
    { "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/cpu.max": "50000 100000\n" },
    1,
  ],
  [
    "The smallest quota counts: that of the group or of a group around it.",
    {
      "proc/self/cgroup": "0::/pods/mine\n",
      "sys/fs/cgroup/pods/mine/cpu.max": "600000 100000\n",
      "sys/fs/cgroup/pods/cpu.max": "350000 100000\n",
    },
    3,
  ],
  [
    "A quota of cgroups version 1 counts, too, in a container that sees its own group as the root.",
    {
      "proc/self/cgroup": V1,
      "sys/fs/cgroup/cpu/cpu.cfs_quota_us": "400000\n",
      "sys/fs/cgroup/cpu/cpu.cfs_period_us": "100000\n",
    },
    4,
  ],
  [
    "In cgroups version 1, a quota of -1 means no limit.",
    {
      "proc/self/cgroup": V1,
      "sys/fs/cgroup/cpu/docker/1a2b/cpu.cfs_quota_us": "-1\n",
      "sys/fs/cgroup/cpu/docker/1a2b/cpu.cfs_period_us": "100000\n",
    },
    8,
  ],
  [
    "A quota larger than the machine allows no more cores than it has.",
    { "proc/self/cgroup": "0::/\n", "sys/fs/cgroup/cpu.max": "1600000 100000\n" },
    8,
  ],
];

for (const [rule, files, cores] of cases)
  test(rule, () => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    expect(allowedCores(8, root)).toBe(cores);
  });
