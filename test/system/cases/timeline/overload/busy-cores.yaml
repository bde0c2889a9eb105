# Busy cores are not blamed on a later wait, and smaller pools are named before the effect of more servers.
x-expect:
  - ask: run
    verdict: missed
    timeline: {event: overload, at: 69..71, text: "*cores * busy*"}
    fixes: {keys: [services.app.servers, services.app.calls.pg.pool], notes: includes}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic:
  order:
    background: [{from: 0s, to: 4min, rate: 15/s}]
    rounds: [{at: 1min, name: rush, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 55/s}, {after: 70s, rate: 55/s}, {after: 80s, rate: 0/s}]}]
requests: {order: {does: [call: app]}}
services:
  app:
    {servers: 2, threads: 20, cores: 1, start: {takes: 10s}, scaling: {min: 2, max: 8, target: 50%},
     does: [logic: 40ms, call: pg], calls: {pg: {pool: 10, whenFull: wait, timeout: 2s}}}
  pg: {servers: 1, threads: 30, cores: 4, maxConnections: 30, does: [logic: 5ms]}
budgets: [{id: up, figure: availability, min: 99%}]
