import {
  BUILT_IN_DATABASE,
  type MapLink,
  type MapPart,
  type MapPartKind,
} from "../../../report/map/parts.ts";
import type { JsonRecord } from "../../../result/resolved.ts";
import type { EditedText } from "../../../scenario/edit/edited-text.ts";
import { partPath } from "./calls.ts";

/** When a fault begins and how long it lasts, as the file says it: "20:02" and "1min". */
interface FaultTime {
  readonly at: string;
  readonly length: string;
  /** When it ends, for more requests. */
  readonly to: string;
}

/** A way to break a part, as a button of its panel. */
export interface Break {
  readonly label: string;
  readonly apply: (file: EditedText, time: FaultTime) => void;
}

/** Adds a fault to the file. */
const fault = (label: string, settings: JsonRecord): Break => ({
  label,
  apply: (file, { at, length }) => file.add(["faults"], { ...settings, at, for: length }),
});

/** Adds requests to the usual ones, so that there are `times` as many. */
const rush = (label: string, request: string, times: number): Break => ({
  label,
  apply(file, { at, to }) {
    const path = ["traffic", request, "background"];
    const rate = String(file.value([...path, 0, "rate"]) ?? "100/s");
    const [, amount = "100", unit = "/s"] = /^([\d.]+)(.*)$/.exec(rate) ?? [];
    file.add(path, { from: at, to, rate: `${Number((Number(amount) * (times - 1)).toPrecision(6))}${unit}` });
  },
});

/** The ways to break each kind of part. The first one is what happens most often. */
const BREAKS: Readonly<Record<MapPartKind, (part: MapPart) => Break[]>> = {
  users: ({ name }) => [
    rush("Twice as many", name, 2),
    rush("Three times as many", name, 3),
    rush("Five times as many", name, 5),
  ],
  service: ({ name: service, settings = {} }) => {
    const { servers } = settings;
    const half = typeof servers === "number" ? Math.floor(servers / 2) : 1;
    return [
      fault("One server fails", { kind: "loseServers", service, servers: 1 }),
      ...(half > 1 ? [fault("Half the servers fail", { kind: "loseServers", service, servers: half })] : []),
      fault("Ten times as slow", { kind: "grayService", service, slower: 10 }),
      fault("Half the answers are errors", { kind: "grayService", service, failures: "50%" }),
      fault("Stops answering", { kind: "grayService", service, silent: "100%" }),
    ];
  },
  database: ({ id, name: service }) =>
    id === BUILT_IN_DATABASE
      ? [
          fault("Ten times as slow", { kind: "slowDatabase", set: "set-00", factor: 10 }),
          fault("Down", { kind: "setDatabaseDown", set: "set-00" }),
          fault("Caches emptied", { kind: "loseCache", sets: "all" }),
        ]
      : [
          fault("Ten times as slow", { kind: "grayService", service, slower: 10 }),
          ...(partPath(id)[0] === "databases"
            ? [fault("The primary fails", { kind: "loseServers", service, servers: 1 })]
            : []),
          fault("Down", { kind: "loseServers", service }),
          fault("Stands still", { kind: "grayService", service, frozen: true }),
        ],
  queue: ({ name: queue }) => [
    fault("Consumers stop", { kind: "stopConsumers", queue }),
    fault("Loses 5 % of its messages", { kind: "loseMessages", queue, share: "5%" }),
    fault("Delivers 5 % twice", { kind: "duplicateMessages", queue, share: "5%" }),
  ],
  partner: ({ name: partner }) => [
    fault("20 s slower", { kind: "grayPartner", partner, delay: "20s" }),
    fault("Half the answers are errors", { kind: "grayPartner", partner, failures: "50%" }),
    fault("Stops answering", { kind: "grayPartner", partner, silent: "100%" }),
  ],
  carrier: ({ id }) => {
    const [, region, carrier] = id.split("/");
    return [
      fault("Half its bandwidth", { kind: "congestCarrier", region, carrier, capacity: "50%" }),
      fault("Its entry fails", { kind: "loseEntry", region, carrier }),
    ];
  },
  access: () => [],
  region: () => [],
  set: () => [],
  replica: () => [],
  campus: ({ name: idc, members: [set] = [] }) => [
    fault("Lost", { kind: "loseIdc", idc }),
    ...(set === undefined
      ? []
      : [
          fault("One database hangs", { kind: "setDatabaseDown", set, hangs: true }),
          fault("One database is ten times as slow", { kind: "slowDatabase", set, factor: 10 }),
        ]),
  ],
  line: ({ name: line }) => [
    fault("Cut", { kind: "cutLine", line }),
    fault("Loses 5 %", { kind: "degradeLine", line, loss: "5%" }),
  ],
};

export const breaksOf = (part: MapPart): Break[] => BREAKS[part.kind](part);

/** The ways to break a call between two services or partners. */
export function breaksOfLink({ from, to, kind, settings }: MapLink): Break[] {
  const [section, caller] = partPath(from);
  if (kind !== "call" || section !== "services") return [];
  const ends = { from: caller, to: partPath(to)[1] };
  return [
    fault("10 % get lost", { kind: "degradeCalls", ...ends, loss: "10%" }),
    fault("200 ms slower", { kind: "degradeCalls", ...ends, delay: "200ms" }),
    fault("Cut off", { kind: "degradeCalls", ...ends, loss: "100%" }),
    ...(settings?.cache === undefined
      ? []
      : [fault("Cache emptied", { kind: "loseCallCache", service: caller })]),
  ];
}
