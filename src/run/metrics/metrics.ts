import type { Budget } from "../../scenario/scenario.ts";
import { OF_COMPONENTS } from "./components.ts";
import { OF_DATABASE } from "./database.ts";
import type { Measurement } from "./measurement.ts";
import { OF_MESSAGES } from "./messages.ts";
import { OF_RECORDS } from "./records.ts";
import { OF_REQUESTS } from "./requests.ts";

const MEASUREMENTS = { ...OF_REQUESTS, ...OF_MESSAGES, ...OF_DATABASE, ...OF_COMPONENTS, ...OF_RECORDS };

export const measurementOf = ({ figure }: Budget): Measurement<Budget> =>
  MEASUREMENTS[figure] as Measurement<Budget>;
