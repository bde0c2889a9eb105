import { group } from "d3-array";
import { nameAndQualifiers, splitCall } from "../../result/component-id.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";

/** The name of a service, call or replica in `series.parts`, taken apart. */
export interface SeriesName {
  /** "store:east/3", "web > store:east", "db:us-a", "set-00/1". */
  readonly whole: string;
  /** "store" */
  readonly name: string;
  /** Undefined if the system has one region, and for parts that are not recorded by region. */
  readonly region: string | undefined;
  /** The number of a shard or cell, or the instance of a database. */
  readonly member: string | undefined;
}

type Family = "services" | "calls" | "replicas";

/** Finds the series of a part without a search, which would be slow with thousands of calls. */
export class SeriesNames {
  readonly #result: Pick<Result, "scenario" | "series">;
  readonly #families = new Map<Family, Map<string, SeriesName[]>>();
  #byCalled: Map<string | undefined, SeriesName[]> | undefined;

  constructor(result: Pick<Result, "scenario" | "series">) {
    this.#result = result;
  }

  /** @param region all regions by default */
  of(family: Family, name: string, region?: string): SeriesName[] {
    const byName = this.#families.get(family) ?? group(this.#parsed(family), (series) => series.name);
    this.#families.set(family, byName);
    return inRegion(byName.get(name), region);
  }

  callsTo(called: string, region?: string): SeriesName[] {
    this.#byCalled ??= group(this.#parsed("calls"), ({ name }) => splitCall(name)[1]);
    return inRegion(this.#byCalled.get(called), region);
  }

  #parsed(family: Family): SeriesName[] {
    const hasRegions = scenarioList(this.#result, "regions").length > 1;
    return Object.keys(this.#result.series.parts[family] ?? {}).map((whole) => {
      const [name = "", first, second] = nameAndQualifiers(whole);
      const isByRegion =
        family === "calls" || (family === "services" && !scenarioValue(this.#result, "databases", name));
      return hasRegions && isByRegion
        ? { whole, name, region: first, member: second }
        : { whole, name, region: undefined, member: first };
    });
  }
}

const inRegion = (all: SeriesName[] = [], region?: string): SeriesName[] =>
  region === undefined ? all : all.filter((series) => (series.region ?? region) === region);
