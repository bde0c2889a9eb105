/** 0.999 -> "p99.9" */
export const quantileText = (quantile: number): string => `p${Number((100 * quantile).toPrecision(12))}`;
