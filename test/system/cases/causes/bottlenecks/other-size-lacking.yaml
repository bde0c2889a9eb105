# A size that leaves much harm is no cause, if a fix shows that another size was lacking.
x-expect:
  - ask: run
    verdict: missed
    causes:
      first: {keys: queues.videos.consumers}
      none: {keys: services.*.servers}
    fixes: {keys: queues.videos.consumers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10min, scale: 1/1}
traffic:
  upload: {background: [{from: 0s, to: 10min, rate: 5/s}]}
requests:
  upload: {does: [{call: api}]}
services:
  api: {servers: 2, threads: 10, cores: 1, does: [{logic: 20ms}, {publish: videos}]}
  encoder:
    servers: 2
    threads: 8
    cores: 4
    scaling: {min: 2, max: 6, target: 70%}
    start: {takes: 60s}
    does: [{logic: {lognormal: {median: 1500ms, p99: 9s}}}]
queues:
  videos: {consumers: {all: 9}, calls: encoder, visibilityTimeout: 8s}
budgets:
  - {id: encoded, figure: queueAge, queue: videos, max: 60s}
