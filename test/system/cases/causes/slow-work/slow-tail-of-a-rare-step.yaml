# A slow tail is the cause of a missed percentile.
# Variant: of a rare step.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.stock.does.read.1.share, meets: fast}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 40/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 40, cores: 2, does: [logic: 5ms, call: stock/read]}
  stock: {servers: 2, threads: 20, cores: 1, does: {read: [logic: 5ms, {part: rebuild, share: 4%, does: [wait: 595ms]}]}}
budgets:
  - {id: fast, figure: latency, step: page, max: 500ms, clock: service}
