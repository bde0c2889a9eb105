import { z } from "zod";
import { type CustomNames, withNames } from "../schema/custom-names.ts";
import { distribution } from "../schema/distribution.ts";
import {
  assumed,
  enumLeaf,
  type LeafMeta,
  leaf,
  positive,
  quantity,
  reference,
  text,
} from "../schema/leaf.ts";
import { count, duration, factor, rate } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";
import { zone } from "./zone.ts";

/** Units of the numbers in a traffic file: requests per second, per minute or per interval; `row`: each row is a request. */
const COUNTED = ["/s", "/min", "/h", "each", "row"] as const;

const columnSchema = leaf(
  z.union([z.string().min(1), z.record(z.string(), z.string())]),
  "Column of the file, or a column for each region, such as {fra: eu, nyc: us}; by default [[the column with the name of the request type]]",
  {
    unit: "text",
    example: "browse",
    expected: "the name of a column, or a column for each region: {fra: eu}",
  },
);

/**
 * Measured traffic. A scenario names a file and how to read it. Before this schema is applied, the rates from the file are put into
 * `measured`, so that a result contains all the traffic that was simulated.
 */
export function measuredMembers() {
  const stretch = z.strictObject({
    region: reference(
      "region",
      "Region of this traffic, which must have users; by default [[it is split over all regions like the users]]",
    ).optional(),
    from: momentLeaf("Start of a measured interval"),
    to: momentLeaf("End of the interval"),
    rate: quantity(rate, "Mean rate in the interval"),
  });
  return {
    file: text(
      "File of measured traffic: a table with a column of times, the result of a Prometheus range query, or a log",
    ).optional(),
    encoding: text(
      "Character encoding of a file without a byte-order mark, such as windows-1251 or shift_jis; by default [[UTF-8]]",
    ).optional(),
    column: columnSchema.optional(),
    rows: text(
      "Reads only the rows that have this word as a field, or a URL path that begins with it. In a complete path, * matches one segment",
    ).optional(),
    time: text("Column with the times; by default [[the first column that contains times]]").optional(),
    unit: enumLeaf(
      COUNTED,
      "Unit of the file's numbers: requests per second, minute or hour, or per interval (each); row: each row is a request. By default [[it is read from the header]]",
    ).optional(),
    times: positive(factor, assumed("Factor by which the measured traffic is multiplied", "1 by default"), {
      max: 1000,
    }).optional(),
    at: momentLeaf(
      "Time of the file's first row in the run, even if `rows` does not select that row; by default, [[its times are used unchanged]]",
    ).optional(),
    zone: zone("Time zone of the file's times, if they name none; by default [[`run.zone`]]").optional(),
    covers: enumLeaf(
      ["after", "before"],
      "Whether a row covers the interval after its time, or the interval before it, as rate() does. In a log: whether a request began at its time (after) or ended then (before). By default [[before for Prometheus results, as the format shows for a log, and otherwise after]]",
    ).optional(),
    measured: leaf(z.array(stretch).min(1), assumed("Measured traffic over time", "none by default"), {
      unit: "measured",
      example: [{ from: "0s", to: "1min", rate: "1/s" }],
      expected: "a list of mean rates {from: 20:00, to: 20:01, rate: 2k/s}",
    }).optional(),
  };
}

const CURVE =
  "assumed: a curve that reproduces the published numbers: 14 M/s at 22:30, 7.2 bn shakes until then, 11 bn in total";
const SENDS =
  "assumed: 177 M personal packets, the published 1.01 bn without the packets won by shaking (the next five days had 450 M a day sent and received); the peak above 10 k/s is published (payment system for 2016)";

/** Rates of first attempts that leave clients. Grabs, opens and shares have no curve, because packets cause them. */
export function trafficSchema(custom?: CustomNames) {
  const curves = z.strictObject({
    load: positive(
      factor,
      {
        description: "Factor by which all traffic rates are multiplied",
        assumed: "1 by default",
      },
      // A search for the capacity tries up to 100 times a file's own load.
      { max: 1_000_000 },
    ).optional(),
    shake: curve("shakes", CURVE),
    send: curve("personal packets sent", SENDS),
  });
  const source = "assumed: the requests of this scenario";
  const each = z.strictObject({ ...membersOf("this request type", source), ...DEPENDENT_ARRIVALS });
  return withNames(curves, custom?.requests, each.prefault({}));
}

/** Keys for requests that do not arrive independently: batches, and clients that wait for an answer before the next request. */
const DEPENDENT_ARRIVALS = {
  batch: positive(
    count,
    "Number of requests that arrive at once, for example from a page or a job; rates count each request. It does not apply to `closed` clients",
    { max: 100_000 },
  ).optional(),
  closed: z
    .strictObject({
      clients: positive(
        count,
        "Number of clients inside the data centre, such as jobs or a load test. Each sends its next request when its previous request has ended (closed model). They use no mobile network, wait forever and do not retry, unless the file sets `carriers`, a `timeout` or `retries`",
        {
          max: 1_000_000,
        },
      ),
      think: distribution(duration, {
        description:
          "Think time: pause between a response, or the last failed attempt, and the client's next request",
        assumed: "load tests have no pause by default",
      }).prefault("0s"),
    })
    .optional(),
};

/** Traffic of a request that the scenario defines; undefined if it only follows other requests. */
export function customTraffic(traffic: object, request: string): TrafficCurve | undefined {
  return (traffic as Readonly<Partial<Record<string, TrafficCurve>>>)[request];
}

interface RequestsWithTraffic {
  readonly traffic: object;
  readonly requests?:
    | Readonly<Record<string, { readonly then: readonly { readonly request: string }[] }>>
    | undefined;
}

/** Whether all requests of a kind come from closed clients, such as jobs or a load test, directly or after an earlier request. */
export function isOfClosedClients({ traffic, requests = {} }: RequestsWithTraffic, name: string): boolean {
  const begunBy = (isSender: (curve: TrafficCurve) => boolean): boolean => {
    const begun = new Set(
      Object.keys(requests).filter((request) => {
        const curve = customTraffic(traffic, request);
        return curve !== undefined && isSender(curve);
      }),
    );
    // A set also visits what is added during the loop.
    for (const request of begun) for (const next of requests[request]?.then ?? []) begun.add(next.request);
    return begun.has(name);
  };
  const hasUsers = ({ background, rounds, measured = [] }: TrafficCurve) =>
    background.length + rounds.length + measured.length > 0;
  return begunBy(({ closed }) => closed !== undefined) && !begunBy(hasUsers);
}

/** Whether carriers' networks are in use: closed clients need none, unless the file describes some. */
export function usesCarriers(
  scenario: RequestsWithTraffic & { readonly silent?: readonly string[] },
): boolean {
  const { requests = {}, silent = [] } = scenario;
  return !(
    silent.includes("carriers") && Object.keys(requests).every((name) => isOfClosedClients(scenario, name))
  );
}

/** All traffic curves with the names of their steps. */
export function curvesOf({
  load: _,
  ...curves
}: object & { load?: number | undefined }): [string, TrafficCurve][] {
  return Object.entries(curves as Readonly<Record<string, TrafficCurve>>);
}

/** Rates of first attempts over time: steady rates, rounds and measured traffic. */
export type TrafficCurve = z.output<ReturnType<typeof curve>> &
  z.output<z.ZodObject<typeof DEPENDENT_ARRIVALS>>;

/** Requests over time: the sum of steady rates, rounds and measured traffic. */
const curve = (what: string, source: string) => z.strictObject(membersOf(what, source)).prefault({});

function membersOf(what: string, source: string) {
  const meta = (description: string): LeafMeta => ({ description, mark: "assumed", source });
  const background = z
    .strictObject({
      from: momentLeaf(meta("Start of a steady rate")),
      to: momentLeaf(meta("End of a steady rate")),
      rate: quantity(rate, meta(`Steady rate of ${what}`)),
    })
    // `withWholeRun` adds the times that a file omits.
    .meta({ filled: ["from", "to"] });
  const frame = z.strictObject({
    after: quantity(duration, meta("Time of this point of the spike, counted from the spike's start")),
    rate: quantity(rate, meta(`Rate of ${what} at this point of the spike`)),
    approach: enumLeaf(["linear", "exponential"], {
      ...assumed(
        "How the rate changes from the previous point of the spike to this point",
        "linear by default",
      ),
    }).prefault("linear"),
  });
  const round = z.strictObject({
    name: text("Name of the spike (in the gala: the round) in reports"),
    at: momentLeaf(meta("Start of the spike")),
    frames: leaf(
      z.array(frame).min(2),
      meta("Shape of the spike: a list of points, each with a time and a rate"),
      {
        unit: "frames",
        example: [
          { after: "0s", rate: "0/s" },
          { after: "1s", rate: "0/s" },
        ],
        expected: "a list of points {after: 10s, rate: 2M/s}",
      },
    ),
  });
  return {
    background: z.array(background).prefault([]),
    rounds: z.array(round).prefault([]),
    ...measuredMembers(),
  };
}

/** When a round of traffic ends [ms]. */
export const endOfRound = ({ at, frames }: Pick<TrafficCurve["rounds"][number], "at" | "frames">): number =>
  at + Math.max(...frames.map(({ after }) => after));
