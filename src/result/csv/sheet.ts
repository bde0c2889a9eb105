import type { Sheet } from "../capacity/sheet.ts";
import { type Table, tableOf } from "./table.ts";
import { SHEET_FILE } from "./table-files.ts";

const UNITS = { count: "count", rate: "1/s", bandwidth: "bit/s" };

export const sheetTable = ({ rows }: Sheet): Table =>
  tableOf(SHEET_FILE, rows, {
    component: ({ component }) => component,
    resource: ({ resource }) => resource,
    place: ({ place }) => place,
    unit: ({ unit }) => UNITS[unit],
    needs: ({ needs }) => needs,
    measured: ({ measured = null }) => measured,
    has: ({ has }) => has,
    "utilisation [share]": ({ utilisation }) => utilisation,
    "degraded [share]": ({ degraded = null }) => degraded,
    "data centre lost [share]": ({ afterLoss }) => (afterLoss === null ? "down" : (afterLoss ?? null)),
    "full at [times today's traffic]": ({ fullAt }) => fullAt,
  });
