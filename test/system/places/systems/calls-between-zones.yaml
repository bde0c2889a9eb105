# Expected: as written, unchanged, with a note that names routing; with routing: anyZone fail, median 43 ms
version: 1
name: calls between zones
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
network: {campusDelay: 1ms}
traffic: {bid: {background: [{from: 0s, to: 2min, rate: 30/s}]}}
requests: {bid: {does: [call: bidder]}}
services:
  bidder: {servers: 3, threads: 50, cores: 4, does: [logic: 5ms, {call: features, times: 20}]}
  features: {servers: 3, threads: 50, cores: 4, does: [logic: 0.5ms]}
budgets: [{id: fast, figure: latency, step: bid, clock: service, quantile: 50%, max: 30ms}]
