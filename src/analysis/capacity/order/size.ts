import type { Overrides } from "../../../result/override-path.ts";
import type { SizeWords } from "../../../result/parts/kinds.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import { enlarges, type SizeParameter } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { ServiceSpec } from "../../../scenario/services/work.ts";

/** Servers in a region, or in a campus that the file names. */
export interface Place {
  readonly id: string;
  readonly region: string;
  readonly today: number;
}

/** A number that a purchase can raise. */
export interface Size extends Required<SizeWords> {
  readonly key: string;
  readonly today: number;
  /** It grows to multiples of this number; 0 for an amount, such as a bandwidth. */
  readonly unit: number;
  /** Where its servers stand. Other places have other sizes with the same key. */
  readonly places?: readonly Place[];
  /** The service, if each set has its own servers of it. */
  readonly inSets?: ServiceSpec;
  /** The key of the service or queue whose scaling rule it limits: "services.web". */
  readonly scales?: string;
  /** For the limit of a scaling rule: words for the servers with which the service starts, which rise with the minimum. */
  readonly wordsAtStart?: Required<SizeWords>;
  /** For a size that an action sets: the key of the size before it. */
  readonly follows?: string;
  /** For partitions: the key of the consumers, or the `scales` of their limits, with which they grow. */
  readonly growsWith?: string;
  /** For all but servers, and sizes with `overridesAt`. */
  readonly lever?: SizeParameter;
  /** Whether nobody can buy it: it belongs to another company, or to the design. */
  readonly isLimit?: boolean;
  overridesAt?(count: number): Overrides;
  relieves(resource: ResourceId): boolean;
}

export function sizeOfLever(lever: SizeParameter): Size {
  const { key, what, one = what, count, isCounted } = lever;
  // A fraction of a core would be a CPU limit, which makes servers stand still.
  const isWhole = isCounted || (key.endsWith(".cores") && Number.isInteger(count));
  return {
    key,
    what,
    one,
    lever,
    today: count,
    unit: Number(isWhole),
    relieves: (load) => enlarges(lever, load),
  };
}

export const isOfService = (name: string, resource: ResourceId): boolean =>
  resource.kind.family === "services" && resource.name === name;

/** The service whose scaling rule a size limits, if any. */
export const scaledService = ({ services = {} }: Scenario, size: Size | undefined): ServiceSpec | undefined =>
  Object.entries(services).find(([name]) => size?.scales === `services.${name}`)?.[1];

export const isPool = ({ key, follows = key }: Size): boolean => follows.endsWith(".pool");

export const SET_COUNT = "sets.count";
