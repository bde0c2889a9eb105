import { load } from "./small.ts";

const WEB = `version: 1
name: web
defaults: neutral
run: {to: 20s}
client: {retries: 0}
access: {servers: 20}
traffic: {get: {background: [{rate: 1000/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 200, threads: 10, does: [wait: 100ms]}}
`;

/** One request type and one service, with some overrides. Without any, it is valid up to the scale 1/100. */
export const web = (...overrides: string[]) => load(WEB, overrides);
