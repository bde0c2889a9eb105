# Calls are hedged if one answer in 25 is slow.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.calls.stock.hedge}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 70/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  page: {does: [{call: web}]}
services:
  web:
    servers: 2
    threads: 40
    cores: 2
    does: [{logic: 5ms}, {call: users}, {call: stock}, {call: price}]
    calls: {users: {timeout: 1s}, stock: {timeout: 1s}, price: {timeout: 1s}}
  users: {servers: 2, threads: 20, cores: 1, does: [{logic: 5ms}]}
  stock:
    servers: 2
    threads: 20
    cores: 1
    does: [{logic: 5ms}, {wait: {mixture: [{weight: 96%, of: 5ms}, {weight: 4%, of: 600ms}]}}]
  price: {servers: 2, threads: 20, cores: 1, does: [{logic: {exponential: 20ms}}]}
budgets:
  - {id: p99, figure: latency, step: page, max: 500ms, clock: service}
