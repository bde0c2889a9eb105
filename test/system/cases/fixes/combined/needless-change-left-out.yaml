# A fix of several changes leaves out a change that the last one makes needless.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [actions.0.off, services.api.servers], meets: up, changes: 2}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 5min}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  buy:
    background: [{from: 0s, to: 5min, rate: 20/s}]
    rounds: [{name: sale, at: 1min, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 50/s}, {after: 120s, rate: 50/s}, {after: 130s, rate: 0/s}]}]
requests: {buy: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 40ms}]}}
actions: [{set: access.admit, to: 50%, at: 100s, for: 3min}]
budgets: [{id: up, figure: availability, min: 99.5%}]
