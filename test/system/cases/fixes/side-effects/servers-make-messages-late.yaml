# More servers are advised, although the requests that they answer make a few messages late.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.web.servers: 3}, misses: soon}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {join: {background: [{from: 0s, to: 60s, rate: 5/s}, {from: 10s, to: 30s, rate: 55/s}]}}
requests: {join: {does: [call: web]}}
services: {web: {servers: 1, threads: 3, cores: 3, queue: 3, does: [logic: 100ms, publish: mails]}}
queues: {mails: {consumers: {all: 4}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 99%}, {id: soon, figure: queueAge, queue: mails, max: 8s}]
