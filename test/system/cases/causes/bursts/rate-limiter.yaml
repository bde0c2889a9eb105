# A rate limiter that a burst runs into is the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.gw.overload.rate}
    timeline: {event: overload, text: "*admission limit*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic:
  api: {background: [{from: 0s, to: 1min, rate: 40/s}, {from: 20s, to: 40s, rate: 60/s}]}
requests: {api: {does: [call: gw]}}
services:
  gw: {servers: 2, cores: 2, threads: 50, overload: {kind: tokenBucket, rate: 30/s, burst: 30}, does: [logic: 2ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]
