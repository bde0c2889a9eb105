# A job is not moved to the end of the run if the traffic is the same then.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      none: {keys: traffic.report.*.from}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 25/s}]}, report: {background: [{from: 10s, to: 15s, rate: 6/s}]}}
requests: {page: {does: [call: db/small]}, report: {core: false, does: [call: db/big]}}
services: {db: {threads: none, cores: 2, does: {small: [logic: 30ms], big: [logic: 2s]}}}
budgets: [{id: fast, figure: latency, step: page, clock: service, quantile: 90%, max: 200ms}]
