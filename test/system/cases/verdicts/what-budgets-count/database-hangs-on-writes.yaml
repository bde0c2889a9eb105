# A database that hangs blocks threads, so that requests fail that do not need it.
# Variant: hangs on writes.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {logos: missed}

version: 1
name: shop
defaults: neutral
run: {to: 60s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {view: {background: [{from: 0s, to: 60s, rate: 50/s}]}, logo: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {view: {does: [call: app/view]}, logo: {does: [call: app/logo]}}
services: {app: {servers: 1, threads: 8, queue: 10, does: {view: [write: 1], logo: [logic: 2ms]}}}
faults: [{kind: setDatabaseDown, set: set-00, hangs: true, at: 10s, for: 20s}]
budgets: [{id: logos, figure: availability, steps: [logo], min: 99%}]
