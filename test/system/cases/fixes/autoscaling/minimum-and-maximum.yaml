# An autoscaler that starts too late and stops too early gets a higher minimum and maximum.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [services.renderer.scaling.min, services.renderer.scaling.max]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  pdf:
    background: [{from: 0s, to: 4min, rate: 3/s}]
    rounds: [{name: month end, at: 1min, frames: [{after: 0s, rate: 6/s}, {after: 90s, rate: 6/s}]}]
requests: {pdf: {does: [call: app]}}
services:
  app: {threads: 60, does: [logic: 10ms, call: renderer], calls: {renderer: {timeout: 8s}}}
  renderer: {threads: 4, cores: 1, scaling: {min: 2, max: 3, target: 70%}, start: {takes: 20s}, does: [logic: {exponential: 400ms}]}
