# A second fix is searched on top of one that leaves a goal missed.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: [services.web.threads, services.web.calls.stock.retries], meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 90s, rate: 30/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 1, queue: 5, does: [wait: 20ms, call: stock], calls: {stock: {timeout: 200ms}}}
  stock: {servers: 2, threads: 20, does: [wait: 60ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 5%, at: 10s, for: 70s}]
budgets: [{id: up, figure: availability, min: 99%}]
