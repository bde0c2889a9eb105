# A run without some requests does not count their goal as met.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: traffic.batch.closed, meets: {none: job}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {read: {background: [{from: 0s, to: 1min, rate: 30/s}]}, batch: {closed: {clients: 8, think: 10ms}}}
requests:
  read: {does: [call: api], timeout: 2s, retries: 0}
  batch: {does: [call: api], core: false}
services: {api: {servers: 2, threads: 20, does: [logic: 12ms, call: maps], calls: {maps: {timeout: 1s}}}}
partners: {maps: {serviceTime: 100ms, limit: 50/s, whenFull: refuse}}
budgets:
  - {id: reads, figure: availability, steps: [read], min: 99.9%}
  - {id: job, figure: goodput, steps: [batch], min: 10/s}
