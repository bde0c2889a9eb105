# Beside a waiting room, a higher rate limit of the partner is advised.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      - {keys: traffic.submit.rounds.0.frames}
      - {keys: partners.eid.limit, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  submit:
    background: [{from: 0s, to: 4min, rate: 3/s}]
    rounds: [{name: rush, at: 1min, frames: [{after: 0s, rate: 20/s}, {after: 70s, rate: 20/s}]}]
requests: {submit: {does: [call: portal]}}
services: {portal: {threads: 80, does: [logic: 4ms, call: eid]}}
partners: {eid: {serviceTime: 250ms, limit: 15/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]
