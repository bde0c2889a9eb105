# If two fixes fail together, because one adds to the load of the other, the second one is enlarged.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: [services.book.servers, queues.settle.consumers], meets: [up, settled]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
traffic:
  bet:
    background: [{from: 0s, to: 4min, rate: 30/s}]
    rounds:
      - {name: kickoff, at: 40s, frames: [{after: 0s, rate: 70/s}, {after: 20s, rate: 0/s}]}
      - {name: goal, at: 150s, frames: [{after: 0s, rate: 200/s}, {after: 15s, rate: 0/s}]}
requests:
  bet: {does: [call: book]}
services:
  book: {servers: 2, threads: 10, cores: 1, does: [logic: 20ms, call: odds, publish: settle], calls: {odds: {timeout: 1s}}}
partners: {odds: {serviceTime: 80ms}}
queues: {settle: {consumers: 2, serviceTime: 50ms, failure: 0%}}
faults:
  - {name: odds feed slow, kind: grayPartner, partner: odds, delay: 400ms, at: 35s, for: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: settled, figure: queueAge, queue: settle, max: 15s}
