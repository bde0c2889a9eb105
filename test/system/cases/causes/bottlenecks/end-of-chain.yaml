# The chain of waiting services ends at the bottleneck, which is named.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.rows.servers}
    timeline: {event: overload, part: rows}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, does: [logic: 1ms, call: store]}
  store: {servers: 2, threads: 20, does: [logic: 1ms, call: rows]}
  rows: {servers: 1, threads: 2, does: [logic: 20ms]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
