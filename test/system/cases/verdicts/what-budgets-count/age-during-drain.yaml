# A goal on the age of messages sees the last seconds of a run, in which the backlog is worked off.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {fresh: missed}
    harm: {kind: late, about: tally}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {vote: {background: [{from: 0s, to: 50s, rate: 5/s}, {from: 50s, to: 60s, rate: 90/s}]}}
requests: {vote: {does: [publish: tally]}}
queues: {tally: {consumers: {all: 2}, serviceTime: 40ms, failure: 0%}}
budgets: [{id: fresh, figure: queueAge, queue: tally, max: 6s}]
