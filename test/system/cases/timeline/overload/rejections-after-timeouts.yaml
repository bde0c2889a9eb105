# Rejections are not dated by the timeouts that come before them in the same window.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: overload, at: 128..130, text: "*refusing*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic:
  home: {background: [{from: 0s, to: 5min, rate: 40/s}]}
  cart: {background: [{from: 0s, to: 5min, rate: 15/s}]}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 0}
requests: {home: {does: [{call: rails/home}]}, cart: {does: [{call: rails/cart}]}}
services:
  rails:
    servers: 3
    threads: 16
    cores: 2
    does: {home: [{logic: 15ms}, {call: db/read}], cart: [{logic: 20ms}, {call: db/carts}]}
    calls: {db: {pool: 8, whenFull: wait, timeout: 5s}}
  db: {threads: none, maxConnections: 97, does: {read: [{wait: {exponential: 5ms}}], carts: [{wait: {exponential: 12ms}}]}}
faults: [{kind: lockTable, service: db, work: carts, at: 2min, for: 30s}]
budgets: [{id: home-up, figure: availability, steps: [home], min: 99.9%}]
