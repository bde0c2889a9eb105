/** An answer for a terminal or a page: a headline, and further sentences. */
export interface Answer {
  /** `plain` if nothing was judged. */
  readonly tone: "good" | "warn" | "bad" | "plain";
  readonly headline: string;
  readonly details: readonly string[];
}
