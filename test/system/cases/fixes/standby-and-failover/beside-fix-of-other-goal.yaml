# A goal without a fix gets the advice of a standby, although another goal has a fix.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: queues.sync.consumers, meets: soon}
      none: {meets: up}
    lines: {kind: standby}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {pick: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {pick: {does: [write: 1, publish: sync]}}
queues: {sync: {consumers: 1, serviceTime: 70ms}}
faults: [{kind: setDatabaseDown, set: set-00, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}, {id: soon, figure: queueAge, queue: sync, max: 20s}]
