import { enumLeaf } from "../schema/leaf.ts";

/** What a service or a partner is. Only maps read it: without it, they judge by its keys and its name. */
export const partKind = enumLeaf(
  ["service", "database", "queue"],
  "Type of this component, which decides its symbol and its faults on maps. It does not affect the simulation",
);
