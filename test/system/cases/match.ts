export const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

type Operator = (items: readonly unknown[], patterns: readonly unknown[]) => boolean;

const has: Operator = (items, patterns) =>
  patterns.every((pattern) => items.some((item) => matches(item, pattern)));

/** What a pattern can ask of a list. */
const OPERATORS: Readonly<Record<string, Operator>> = {
  has,
  first: (items, patterns) => patterns.every((pattern, i) => matches(items[i], pattern)),
  only: (items, patterns) => items.length === patterns.length && has(items, patterns),
  none: (items, patterns) => !patterns.some((pattern) => has(items, [pattern])),
};

export const isOperator = (name: string): boolean => name in OPERATORS;

/** Whether data fit a pattern. README.md describes patterns. */
export function matches(actual: unknown, pattern: unknown): boolean {
  if (Array.isArray(actual)) return matchesList(actual, pattern);
  if (isMap(pattern))
    return (
      isMap(actual) &&
      Object.entries(pattern).every(([name, wanted]) =>
        Object.entries(actual).some(([key, value]) => matchesText(key, name) && matches(value, wanted)),
      )
    );
  if (actual === undefined || actual === null || isMap(actual) || Array.isArray(pattern))
    return actual === pattern;
  const [range, min, max] = /^([\d.:]*)\.\.([\d.:]*)$/.exec(String(pattern)) ?? [];
  if (range === undefined) return matchesText(String(actual), String(pattern));
  const value = numberIn(String(actual));
  return (!min || value >= numberIn(min)) && (!max || value <= numberIn(max));
}

function matchesList(items: readonly unknown[], pattern: unknown): boolean {
  if (Array.isArray(pattern)) return pattern.length === 0 ? items.length === 0 : has(items, pattern);
  if (!isMap(pattern) || !Object.keys(pattern).some(isOperator)) return has(items, [pattern]);
  return Object.entries(pattern).every(([name, wanted]) => OPERATORS[name]?.(items, [wanted].flat()));
}

/** The number before a unit. Times of day keep their order without their colons. */
const numberIn = (text: string): number => Number.parseFloat(text.replaceAll(":", ""));

const matchesText = (text: string, pattern: string): boolean =>
  new RegExp(`^${pattern.replace(/[$()+.?[\\\]^{|}]/g, "\\$&").replaceAll("*", ".*")}$`).test(text);
