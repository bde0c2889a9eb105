# A cache is no advice before a database whose transactions may write.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      none: {keys: "*.cache"}
      has: {keys: services.db.cores}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  view: {background: [{from: 0s, to: 60s, rate: 10/s}]}
  buy: {background: [{from: 0s, to: 60s, rate: 3/s}, {from: 20s, to: 40s, rate: 80/s}]}
requests: {view: {does: [{call: web/view}]}, buy: {does: [{call: web/buy}]}}
services:
  web: {threads: 60, does: {view: [{call: db/select}], buy: [{call: db/insert}]}, calls: {db: {timeout: 2s}}}
  db: {threads: none, cores: 2, does: {select: [{logic: 5ms}], insert: [{logic: 40ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]
