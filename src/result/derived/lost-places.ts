/** Whether a kind of fault takes whole campuses away, with all that stands in them. */
export const takesCampuses = (kind: string): boolean =>
  kind === "loseIdc" || kind === "isolateCampus" || kind === "loseRegion";
