# The time until which a switch has half of its effect is that of the requests that it saves.
x-expect:
  - ask: plan
    switches: {helpsUntil: 10:01:*}

version: 1
name: late servers
defaults: neutral
run: {from: 2026-05-04 10:00, to: "10:04"}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 2}
traffic:
  view:
    background: [{from: "10:00", to: "10:04", rate: 20/s}]
    rounds: [{name: push, at: "10:01", frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 90s, rate: 60/s}, {after: 100s, rate: 0/s}]}]
requests: {view: {does: [call: app]}}
services:
  app:
    servers: 2
    threads: 20
    cores: 1
    start: {takes: 30s}
    scaling: {by: cores, target: 60%, min: 2, max: 10}
    does: [logic: {exponential: 45ms}, call: pg]
    calls: {pg: {pool: 10, whenFull: wait, timeout: 2s}}
  pg: {threads: none, cores: 4, maxConnections: 45, does: [logic: 5ms]}
switches: [{name: shed, set: access.admit, to: 70%}]
budgets: [{id: up, figure: availability, min: 99%}]
