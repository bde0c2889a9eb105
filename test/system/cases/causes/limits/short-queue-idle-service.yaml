# A queue that is too short for batches is the cause and the fix, instead of more servers.
# Variant: idle service.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.resize.queue}
    fixes:
      only: {set: {services.resize.queue: 100}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  img: {batch: 20, background: [{from: 0s, to: 3min, rate: 100/s}]}
requests:
  img: {does: [call: resize]}
services:
  resize: {servers: 2, threads: 4, cores: 2, queue: 10, does: [logic: {exponential: 20ms}]}
budgets:
  - {id: up, figure: availability, min: 99.5%}
