import { type Headroom, hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";

/** The headroom of all parts with some load, the fullest part first. A peak without the busiest windows would be too low. */
export const rooms = ({ result }: { readonly result: Result }): Headroom[] =>
  headroomByPart(result).filter((room) => !room.load.isPartial || hasNoHeadroom(room));
