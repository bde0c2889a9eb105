# A timeout that keeps a cache from ever filling again is no fix.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has: {keys: "*"}
      none: {notes: unrecovered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 150s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {app: {background: [{from: 0s, to: 150s, rate: 100/s}]}}
requests: {app: {does: [call: backend]}}
services:
  backend:
    servers: 4
    threads: 20
    does: [logic: 8ms, call: flags]
    calls: {flags: {timeout: 2s, retries: 1, whenFailed: goOn, cache: {hit: 98%, entries: 200, location: apart}}}
  flags: {threads: 4, cores: 1, does: [logic: 25ms]}
faults: [{kind: loseCallCache, service: backend, at: 15s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: fast, figure: latency, step: app, quantile: 95%, max: 500ms}]
