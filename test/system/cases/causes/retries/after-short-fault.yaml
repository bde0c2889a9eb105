# Retries that keep a system down after a short fault are a cause beside that fault.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only:
        - {keys: faults.grayService.off}
        - {keys: [services.gw.calls.orders.retries, services.orders.calls.db.retries, client.retries]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic:
  track: {background: [{from: 0s, to: 3min, rate: 25/s}]}
requests:
  track: {does: [call: gw]}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: orders], calls: {orders: {timeout: 2s, retries: 2}}}
  orders: {servers: 3, threads: 20, cores: 2, does: [logic: 6ms, call: db], calls: {db: {timeout: 500ms, retries: 2}}}
  db: {threads: 8, queue: 500, cores: 2, does: [logic: {exponential: 45ms}]}
faults:
  - {kind: grayService, service: db, slower: 4, at: 40s, for: 10s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: back, figure: recovery, fault: grayService, max: 20s}
