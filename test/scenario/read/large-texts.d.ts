export const LARGE_TEXTS: Record<string, string>;
