import { isJsonRecord } from "../result/resolved.ts";
import { numberIn } from "./kubernetes-units.ts";
import { listed } from "./listed.ts";
import type { Part } from "./manifests.ts";

/** A field of a manifest that the model does not follow. Its value is never shown, because it may be a secret. */
export interface LeftOut {
  /** "behavior.scaleUp.tolerance" */
  readonly path: string;
  /** "the autoscaler of api" */
  readonly owner: string;
}

/** A part of a manifest that remembers which fields were read, so that no setting is dropped in silence. */
export class Fields {
  private readonly values: Part;
  /** The fields that were read, with their own parts. */
  private readonly seen = new Map<string, Fields[]>();

  constructor(values: Part = {}) {
    this.values = values;
  }

  keys(): string[] {
    return Object.keys(this.values);
  }

  has(key: string): boolean {
    return (this.values[key] ?? undefined) !== undefined;
  }

  /** The value of a field, which still counts as left out. */
  peek(key: string): unknown {
    return this.values[key];
  }

  /** The value of a field. It counts as read only if `parse` understands it. */
  read<Value>(key: string, parse: (value: unknown) => Value | undefined): Value | undefined {
    const value = this.has(key) ? parse(this.values[key]) : undefined;
    if (value !== undefined) this.seen.set(key, []);
    return value;
  }

  number(key: string): number | undefined {
    return this.read(key, numberIn);
  }

  text(key: string): string | undefined {
    return this.read(key, (value) => (typeof value === "object" ? undefined : String(value)));
  }

  oneOf<const Value>(key: string, ...known: readonly Value[]): Value | undefined {
    return this.read(key, (value) => known.find((one) => one === value));
  }

  /** The map in a field; an empty one if there is none. */
  part(key: string): Fields {
    return this.partsOf(key, [this.values[key]])[0] ?? new Fields();
  }

  /** The maps in a list. */
  parts(key: string): Fields[] {
    return this.partsOf(key, this.values[key]);
  }

  /** Marks fields that change nothing in the model, or that a note of their own explains. */
  skip(...keys: readonly string[]): this {
    for (const key of keys) this.seen.set(key, []);
    return this;
  }

  /** The fields that were neither read nor skipped. */
  leftOut(owner: string): LeftOut[] {
    return Object.keys(this.values).flatMap((key) => {
      const parts = this.seen.get(key);
      if (parts === undefined) return this.has(key) ? [{ path: key, owner }] : [];
      return parts
        .flatMap((part) => part.leftOut(owner))
        .map(({ path }) => ({ path: `${key}.${path}`, owner }));
    });
  }

  private partsOf(key: string, list: unknown): Fields[] {
    if (!this.seen.has(key) && Array.isArray(list) && list.every(isJsonRecord))
      this.seen.set(
        key,
        list.map((part) => new Fields(part)),
      );
    return this.seen.get(key) ?? [];
  }
}

/** Some fields of a larger part. */
export const fieldsNamed = (part: Part, names: RegExp): Fields =>
  new Fields(Object.fromEntries(Object.entries(part).filter(([key]) => names.test(key))));

/** A text for each field: "livenessProbe of api and web". */
export const leftOutTexts = (all: readonly LeftOut[]): string[] =>
  [...Map.groupBy(all, ({ path }) => path)].map(
    ([path, same]) => `${path} of ${listed([...new Set(same.map(({ owner }) => owner))])}`,
  );
