# A short queue is advised without a shorter timeout that would lose more requests.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [services.rows.threads, services.rows.queue], changes: 2}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {view: {background: [{from: 0s, to: 2min, rate: 75/s}]}}
requests: {view: {does: [call: catalog]}}
services:
  catalog: {servers: 3, threads: 100, does: [logic: 4ms, call: rows], calls: {rows: {timeout: 400ms, retries: 2}}}
  rows: {threads: 150, queue: 500, cores: 2, does: [logic: {exponential: 16ms}]}
faults: [{kind: grayService, service: rows, slower: 3, at: 30s, for: 15s}]
budgets: [{id: up, figure: availability, min: 99%}]
