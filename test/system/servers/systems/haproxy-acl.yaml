# The system of haproxy-queue-timeout.yaml with four workers in each set. HAProxy turns a feature off while 12 requests wait, or 4 for each set.
version: 1
extends: haproxy-queue-timeout.yaml
name: HAProxy's rule on its queue
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  order: {background: [{rate: 20/s}, {from: 10s, to: 45s, rate: 32/s}]}
sets: {createTries: 2}
services:
  proxy: {calls: {cell: {pool: null, whenFull: null, poolTimeout: null, timeout: 3s}}}
  cell: {threads: 4, queue: 1000}
ladder:
  every: 10ms
  window: 10ms
  dwell: 0s
  rungs: [{name: tips, gives: cell/tips, also: [{trigger: queueDepth, "on": 4, "off": 3}]}]
faults: []
budgets:
  - {id: full-before, figure: availability, answers: full, when: {from: 0s, to: 10s}, min: 95%}
  - {id: full, figure: availability, answers: full, when: {from: 10s, to: 45s}, min: 40%}
  - {id: p50, figure: latency, step: order, quantile: 50%, when: {from: 10s, to: 45s}, max: 1s}
  - {id: p99, figure: latency, step: order, quantile: 99%, when: {from: 10s, to: 45s}, max: 1s}
