/** Design tokens: the only place that names a colour's role, a dash or a size. The colours' values stand in style/tokens.css. */

/** How a series is drawn. Colour is never the only sign: lines differ in dash. */
export interface Ink {
  /** A CSS custom property of style/tokens.css. */
  readonly colour: string;
  readonly dash?: readonly number[];
}

export const LIMIT = { colour: "var(--lost)", dash: [2, 3] } as const satisfies Ink;

/** Styles for series of equal importance. They differ in dash as well as in colour. */
export const SERIES: readonly Ink[] = [
  { colour: "var(--s1)" },
  { colour: "var(--s2)", dash: [7, 3] },
  { colour: "var(--s3)", dash: [2, 2] },
  { colour: "var(--s4)", dash: [9, 3, 2, 3] },
  { colour: "var(--s5)", dash: [4, 4] },
  { colour: "var(--s6)", dash: [1, 3] },
];

export function seriesInk(index: number): Ink {
  return SERIES[index % SERIES.length] ?? { colour: "var(--s1)" };
}

/** The plot of a chart on desktops and phones [px]. Each chart is drawn for both, because text must not shrink. */
export interface Frame {
  readonly name: "wide" | "phone";
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export const HALF: Frame = {
  name: "wide",
  width: 434,
  height: 170,
  left: 60,
  right: 12,
  top: 40,
  bottom: 34,
};
export const PHONE: Frame = {
  name: "phone",
  width: 270,
  height: 170,
  left: 52,
  right: 8,
  top: 40,
  bottom: 34,
};
