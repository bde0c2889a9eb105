# A backlog that keeps growing gets a cause and a fix, even without a goal.
x-expect:
  - ask: run
    verdict: noGoals
    causes: {keys: queues.scans.consumers}
    fixes: {keys: queues.scans.consumers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, scale: 1/1}
traffic: {upload: {background: [{from: 0s, to: 1min, rate: 8/s}]}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 4, serviceTime: 700ms}}
