# Advice that slows the requests of another missed goal says so.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.points.consumers, more: slow dash}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {point: {background: [{from: 0s, to: 60s, rate: 100/s}]}, dash: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {point: {does: [publish: points]}, dash: {does: [call: db/read]}}
services: {db: {servers: 1, threads: none, cores: 1, does: {read: [logic: {exponential: 20ms}], store: [logic: 7ms, wait: 30ms]}}}
queues: {points: {consumers: 2, calls: db/store}}
budgets:
  - {id: fresh, figure: queueAge, queue: points, max: 5s}
  - {id: dash, figure: latency, step: dash, quantile: 0.99, max: 60ms, clock: service}
