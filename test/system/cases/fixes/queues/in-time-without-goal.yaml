# Without a goal for a queue, the advised consumers have its messages in time, not just half of them.
x-expect:
  - ask: run
    verdict: noGoals
    fixes: {keys: queues.readings.consumers, counts: {late: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 1min, rate: 15/s}, {from: 1min, to: 3min, rate: 55/s}, {from: 3min, to: 5min, rate: 15/s}]}}
requests: {upload: {does: [call: collector]}}
services: {collector: {servers: 2, threads: 30, does: [logic: 4ms, publish: readings]}}
queues: {readings: {consumers: 3, serviceTime: 100ms, depthMax: 1000, whenFull: dropOldest}}
