import type { PartsInUse } from "./parts-in-use.ts";

/** Why a file cannot test something, and the key that it lacks for that. */
export interface Gap {
  readonly why: string;
  readonly key: string;
  /** Whether the figure can move, or the fault acts, but leaves out a part of the impact. */
  readonly isPartial?: true;
}

export const gapUnless = (isThere: boolean, why: string, key: string): Gap | undefined =>
  isThere ? undefined : { why, key };

export const withoutDatabase = ({ reads, writes }: PartsInUse): Gap | undefined =>
  gapUnless(
    reads || writes,
    "no request reads or writes the database of a set",
    "`read` or `write` in `does`. A database that services call belongs in `databases`, and its faults are `loseServers` and `grayService`",
  );

export const withoutWrites = ({ writes }: PartsInUse): Gap | undefined =>
  gapUnless(
    writes,
    "no request writes to the database of a set",
    "`databases` with `writes`, or `write` in `does`",
  );

export const withoutReplication = (use: PartsInUse): Gap | undefined =>
  withoutWrites(use) ??
  gapUnless(
    use.scenario.sets.storage.replicas > 1,
    "the database of a set has only its primary",
    "`sets.storage.replicas` above 1",
  );

export const withoutMessages = (queue: string, { queues }: PartsInUse): Gap | undefined =>
  gapUnless(
    queues.has(queue),
    `nothing publishes to the queue ${queue}`,
    `\`publish: ${queue}\` in \`does\``,
  );

export const withoutCalls = (name: string, { called }: PartsInUse): Gap | undefined =>
  gapUnless(called.has(name), `nothing calls ${name}`, `\`call: ${name}\` in \`does\``);

/** The keys that make calls cross a line. */
export const KEYS_OF_CALLS_ABROAD = "`services.NAME.servers` in one region only, or `regions.N.orders`";

/** @param isThere whether anything crosses the lines in question */
export const withoutCrossing = (isThere: boolean, where: string): Gap | undefined =>
  gapUnless(
    isThere,
    `no call, replica or message travels ${where}`,
    `\`databases.NAME.replicas\`, \`sets.storage.regions\`, \`queues.NAME.in\`, ${KEYS_OF_CALLS_ABROAD}`,
  );
