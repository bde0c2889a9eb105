# A burst is a cause beside a fault if only a few losses are left without it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.loseServers.off}
      - {keys: traffic.vote.rounds.0.frames}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic:
  vote:
    background: [{from: 0s, to: 4min, rate: 20/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 60/s}, {after: 30s, rate: 60/s}, {after: 35s, rate: 0/s}]
requests: {vote: {does: [{call: api}]}}
services:
  api:
    servers: 3
    cores: 1
    threads: 15
    queue: 300
    does: [{logic: {exponential: 30ms}}, {call: tally}]
    calls: {tally: {timeout: 2s}}
  tally: {is: database, servers: 1, cores: 1, threads: 30, does: [{logic: 11ms}]}
faults: [{kind: loseServers, service: api, servers: 1, at: 55s, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}]
