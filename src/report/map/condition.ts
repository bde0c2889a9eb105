import type { Span } from "../../result/span.ts";

/** A state of a part that lasts for a time: a fault, or a reaction of the system. */
export interface Condition extends Span {
  /** The id of the part or link. For a fault that its scenario does not describe, only the part's name. */
  readonly id: string;
  /** A part that is "down" does no work, and neither do the parts inside it. "lag" is a fault of replication. */
  readonly kind:
    | "fault"
    | "down"
    | "lag"
    | "mask"
    | "breaker"
    | "rung"
    | "failover"
    | "warning"
    | "route"
    | "role";
  readonly text: string;
  /** The text for one cell or instance, if it differs. */
  readonly memberText?: string;
  /** The fault's number on the page. */
  readonly number?: number | undefined;
  /** The region that it is limited to. */
  readonly region?: string | undefined;
  /** The cells or instances that it is limited to, by the names of their sets or machines. */
  readonly members?: readonly string[] | undefined;
  /** For the fault of a service: the ids of the shards that it hit, as in the series. */
  readonly shards?: readonly string[];
}
