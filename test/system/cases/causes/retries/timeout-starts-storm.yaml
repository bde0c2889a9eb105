# A timeout that is shorter than the usual waits is the cause of a retry storm without any fault.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.gw.calls.svc.timeout}
    fixes: {keys: services.gw.calls.svc.timeout, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic:
  api: {background: [{from: 0s, to: 60s, rate: 90/s}]}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
requests:
  api: {does: [call: gw]}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 1ms, call: svc], calls: {svc: {timeout: 250ms, retries: 2}}}
  svc: {servers: 3, threads: 10, cores: 1, does: [logic: {exponential: 26ms}]}
budgets:
  - {id: up, figure: availability, min: 99.9%}
