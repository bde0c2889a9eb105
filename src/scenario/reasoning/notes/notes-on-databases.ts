import type { Scenario } from "../../scenario.ts";

/** Notes on timeouts that no commit waits for. */
export const notesOnDatabases = ({ databases = {} }: Scenario): string[] =>
  Object.entries(databases).flatMap(([name, { replicas, ackTimeout }]) =>
    ackTimeout !== undefined && !replicas.some(({ sync }) => sync)
      ? `databases.${name}.ackTimeout: no effect, because no replica has sync: true`
      : [],
  );
