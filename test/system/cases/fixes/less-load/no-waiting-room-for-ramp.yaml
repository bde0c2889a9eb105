# A waiting room lets nobody in before they have come.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      none: {keys: traffic.*.frames}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {play: {rounds: [{name: ramp, at: 0s, frames: [{after: 0s, rate: 5/s}, {after: 60s, rate: 90/s}]}]}}
requests: {play: {does: [call: drm]}}
services: {drm: {threads: 2, cores: 1, queue: 10, does: [logic: 16ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
