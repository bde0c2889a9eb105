import type { MapPartKind } from "./parts.ts";

/** Outlines of 14 × 14 px for the kinds of parts that people know by a symbol. */
export const ICONS: { readonly [Kind in MapPartKind]?: string } = {
  users: "M7 6.5a2.8 2.8 0 1 0 0-5.6a2.8 2.8 0 0 0 0 5.6ZM1.5 13c0-3 2.3-4.5 5.5-4.5s5.5 1.5 5.5 4.5Z",
  service: "M1.5 2h11v4h-11ZM1.5 8h11v4h-11ZM4 4h1.5M4 10h1.5",
  database: "M2 3.2c0-2.6 10-2.6 10 0v7.6c0 2.6-10 2.6-10 0ZM2 3.2c0 2.6 10 2.6 10 0M2 7c0 2.6 10 2.6 10 0",
  queue: "M1 2.5h12v9h-12ZM1 3l6 5l6-5",
  partner: "M7 1a6 6 0 1 0 0 12a6 6 0 0 0 0-12ZM1 7h12M7 1c-3.5 3.5-3.5 8.5 0 12c3.5-3.5 3.5-8.5 0-12",
};
