/** A limit is unknown if the upper end of its interval is more than this multiple of the lower end. */
const VAGUE = 1.3;

/** Whether the interval of a limit is too wide to name the limit. */
export const isVague = ({ low, high }: { readonly low: number; readonly high: number }): boolean =>
  high > VAGUE * low;
