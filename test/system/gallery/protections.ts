import { commandText } from "../../../src/result/text/command-text.ts";

/** A lesson of the real system, and the example that needs it. */
export interface Protection {
  readonly name: string;
  readonly key: string;
  readonly file: string;
  /** Overrides that switch the protection on, if the file lacks it. */
  readonly on?: readonly string[];
  /** Overrides that switch the protection off. */
  readonly off: readonly string[];
  /** A coarser scale, if the file's own takes too long. */
  readonly scale?: string;
  /** What the protection saves; requests by default. */
  readonly saves?: "payments";
  /** The file's budget that is met with the protection, and missed without it. */
  readonly goal?: string;
  /** Set if only some seeds miss the budget without the protection, which the page has to say. The file's own seed meets it. */
  readonly isMissedByChance?: true;
}

export const PAGE = "docs/explanation/protections.md";

/** The rows of the page. `test/study/protections.study.ts` measures them. */
export const PROTECTIONS: readonly Protection[] = [
  {
    name: "backup route",
    key: "routes",
    file: "night.yaml",
    off: ["routes.sz-sh.switchTime=1h"],
    goal: "line-back",
  },
  {
    name: "degradation of shakes",
    key: "ladder.access",
    file: "night.yaml",
    off: ["ladder.access.rungs=[]"],
    goal: "core",
  },
  {
    name: "degradation in sets",
    key: "ladder.rungs",
    file: "flexible-service.yaml",
    off: ["ladder.rungs=[]"],
    goal: "core-and-grab",
  },
  {
    name: "masking and a second try",
    key: "sets.health",
    file: "night.yaml",
    off: ["sets.health.maskedMax=0%", "sets.createTries=1"],
    goal: "set-masked",
  },
  {
    name: "serial grabs",
    key: "sets.grab",
    file: "midnight-groups.yaml",
    off: ["sets.grab={engine: db}"],
    goal: "grabbed",
    isMissedByChance: true,
  },
  {
    name: "writes to 2 of 3 replicas",
    key: "sets.storage.write",
    file: "night.yaml",
    off: ["sets.storage.write=3"],
    goal: "packets",
  },
  {
    name: "asynchronous payment",
    key: "queues.wallet",
    file: "night.yaml",
    off: [
      "chain.calls.open=wallets",
      "services.wallets={threads: none, does: [wait: 15ms]}",
      'faults.stopConsumers={kind: grayService, service: wallets, delay: 30s, at: "22:34:20", for: 30s}',
    ],
    goal: "packets",
  },
  {
    name: "reconciliation",
    key: "queues.reconciliation",
    file: "night.yaml",
    off: ["queues.reconciliation.enabled=false"],
    saves: "payments",
    goal: "money-exact",
  },
  {
    name: "overload control",
    key: "access.overload",
    file: "avalanche.yaml",
    on: ["access.overload.kind=queueWait", "client.retryWhenBusy=false", "client.again.afterBusy=0%"],
    off: [],
    scale: "1/20000",
  },
];

/** The arguments of `hongbao` that run an example. */
export const runArguments = (
  { file, scale }: Pick<Protection, "file" | "scale">,
  set: readonly string[] = [],
): string[] => [
  "run",
  `scenarios/${file}`,
  ...(scale === undefined ? [] : ["--scale", scale]),
  ...set.flatMap((override) => ["--set", override]),
];

/** The command that runs a protection's scenario without it. */
export const commandWithout = (protection: Protection): string =>
  `hongbao ${commandText(runArguments(protection, protection.off))}`;
