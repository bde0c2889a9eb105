# A fault that misses the goal by itself is no minor cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayPartner.off, counts: {unanswered: 0}, facts: {none: {kind: role}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  cart: {background: [{from: 0s, to: 3min, rate: 60/s}]}
requests:
  cart: {does: [{call: front}]}
services:
  front:
    servers: 2
    threads: 40
    cores: 2
    does: [{logic: 3ms}, {call: cart}, {call: tax}]
    calls: {cart: {timeout: 1s}, tax: {timeout: 1s, cache: {hit: 80%, entries: 500}}}
  cart: {servers: 3, threads: 20, cores: 1, does: [{logic: 10ms}, {write: 1}]}
partners: {tax: {serviceTime: 120ms}}
faults:
  - {name: canary, kind: grayService, service: cart, servers: 1, failures: 30%, at: 20s}
  - {name: tax outage, kind: grayPartner, partner: tax, failures: 100%, at: 90s, for: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}
