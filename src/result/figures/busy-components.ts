/** What a scaled run reports if a light component has turned out to be busy. `scenario/scale/README.md` explains light components. */
import { least } from "d3-array";
import { z } from "zod";
import { listText } from "../text/listed.ts";

export const busyComponentsSchema = z.strictObject({
  /** The components' keys in the scenario: "services.vouchers". */
  busy: z.array(z.string()),
  /** The coarsest scale 1/k that models these components. */
  k: z.number(),
});

export type BusyComponents = z.infer<typeof busyComponentsSchema>;

/** The busy components of a result; undefined if it has none. */
export function busyComponentsOf({ scale }: { scale: ResultScale }): BusyComponents | undefined {
  return scale.busy && { busy: scale.busy, k: scale.decisive ?? scale.k };
}

interface ResultScale {
  readonly k: number;
  readonly decisive?: number | undefined;
  readonly busy?: string[] | undefined;
}

/** The finest scale that any of these runs needs for its busy components; undefined if no run has one. */
export const neededScale = (
  runs: readonly { readonly tooCoarse?: BusyComponents | undefined }[],
): BusyComponents | undefined =>
  least(
    runs.flatMap(({ tooCoarse }) => tooCoarse ?? []),
    ({ k }) => k,
  );

export const busyText = ({ busy, k }: BusyComponents): string =>
  `${listText(busy)} became busy, and that needs the finer scale 1/${k}`;
