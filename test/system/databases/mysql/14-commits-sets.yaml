# Real: p50 35 ms (32 to 38).
version: 1
name: 80 semi-synchronous commits a second
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 10s, rate: 80/s}]}}
network: {callTimeout: 30s}
requests:
  save: {does: [write: row]}
items: {row: {count: 100k}}
sets:
  count: 1
  storage:
    legs: {write: {lognormal: {mean: 13ms, sd: 2ms}}, ack: {lognormal: {mean: 13ms, sd: 2ms}}}
    ackTimeout: 10s
budgets:
  - {id: must-pass-p50, figure: latency, step: save, clock: service, quantile: 50%, max: 43.6ms}
  - {id: must-fail-p50, figure: latency, step: save, clock: service, quantile: 50%, max: 26.2ms}
