import { isDatabaseName } from "../../result/database-name.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Scenario } from "../scenario.ts";

/** Whether a service is a database: the file says so, or its name, its keys or its faults do. */
export const isDatabase = (name: string, { services = {}, faults }: Scenario): boolean =>
  (services[name]?.is ?? (isDatabaseName(name) && "database")) === "database" ||
  services[name]?.maxConnections !== undefined ||
  faults.some((fault) => hasTrait(fault, "stops table") && fault.service === name);
