/** Cores of a CPU quantity of Kubernetes: "200m", 0.2 and "2e-1" are 0.2 cores; undefined for other values. */
export function coresIn(quantity: unknown): number | undefined {
  const [, number, unit = ""] =
    /^(\d*\.?\d+(?:[eE][-+]?\d+)?|\d+\.)([numkM]?)$/.exec(String(quantity ?? "")) ?? [];
  if (number === undefined) return undefined;
  return Number((Number(number) * (FACTORS[unit] ?? 1)).toPrecision(12));
}

/** The pods of a quota, which the API server rewrites like any quantity: 1000 becomes "1k". */
export function podsIn(quantity: unknown): number | undefined {
  const pods = coresIn(quantity);
  return Number.isInteger(pods) ? pods : undefined;
}

const FACTORS: Readonly<Record<string, number>> = { n: 1e-9, u: 1e-6, m: 1e-3, k: 1e3, M: 1e6 };

/** A duration of Istio in ms: "0.5s", "1m30s"; undefined for other values, and for 0s, which switches a limit off. */
export function durationIn(text: unknown): number | undefined {
  const parts = [...String(text ?? "").matchAll(/(\d+(?:\.\d+)?)(ms|h|m|s)/g)];
  const isWhole = parts.map(([part]) => part).join("") === String(text ?? "");
  const ms = parts.reduce((all, [, number, unit = ""]) => all + Number(number) * (MS[unit] ?? 0), 0);
  return isWhole && ms > 0 ? ms : undefined;
}

const MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 };

/** A whole number from 0; undefined for other values. */
export const numberIn = (value: unknown): number | undefined =>
  /^\d{1,9}$/.test(String(value)) ? Number(value) : undefined;
