import { runObserved } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const WEB = `version: 1
name: One service
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {go: {background: [{rate: 20/s}]}}
requests: {go: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, cores: 1, does: [logic: 1ms]}}
`;

/** Runs a single service under steady traffic, with these overrides. */
export const runWeb = (...set: string[]) => runObserved(scenarioOf(WEB, set));
