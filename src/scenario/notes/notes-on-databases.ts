import type { DatabaseSpec } from "../parts/databases.ts";
import type { Scenario } from "../scenario.ts";

/** Notes on the replication of databases, by kind. */
export function notesOnDatabases({ databases = {}, budgets }: Scenario): string[][] {
  const where = (test: (database: DatabaseSpec, name: string) => boolean, note: (key: string) => string) =>
    Object.entries(databases).flatMap(([name, database]) =>
      test(database, name) ? note(`databases.${name}`) : [],
    );
  const isSync = ({ replicas }: DatabaseSpec) => replicas.some(({ sync }) => sync);
  const limitsLag = (name: string) =>
    budgets.some((budget) => budget.figure === "lag" && (budget.of ?? name) === name);
  return [
    where(
      (database) => isSync(database) && database.ackTimeout === undefined,
      (key) =>
        `${key}.ackTimeout: without it, commits wait forever while no synchronous replica answers, also after a failover. If the primary goes on alone, as in managed databases, set ${key}.ackTimeout=10s`,
    ),
    where(
      (database) => !isSync(database) && database.ackTimeout !== undefined,
      (key) => `${key}.ackTimeout: no effect, because no replica has sync: true`,
    ),
    where(
      ({ replicas }, name) =>
        limitsLag(name) && replicas.length > 0 && replicas.every(({ applyRate }) => applyRate === undefined),
      (key) =>
        `${key}.replicas: without applyRate, a replica applies any number of writes at once, so its lag may be too low`,
    ),
  ];
}
