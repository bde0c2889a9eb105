# Expected: no pass: without the server in the caller's zone, all calls cross zones.
version: 1
name: gate near server
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 6/s}]}}
requests: {get: {does: [call: web]}}
network: {campusDelay: 2ms}
services:
  web: {servers: {main-2: 1}, threads: 50, does: [{call: api, times: 10}]}
  api: {servers: {main-1: 1, main-2: 1}, routing: anyZone, threads: 20, health: {every: 2s}, does: [logic: 1ms]}
budgets: [{id: fast, figure: meanLatency, step: get, clock: service, max: 40ms}]
failures: {survive: [server/api/down]}
