# A dead set is masked. Nothing is saturated, so no waiting room is advised.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: sets.health.maskedMax, meets: up}
      none: {keys: traffic.*.frames}

version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
sets: {count: 2, createTries: 1, health: {window: 3s, maskedMax: 0%}}
traffic: {give: {rounds: [{name: midnight, at: 5s, frames: [{after: 0s, rate: 40/s}, {after: 20s, rate: 40/s}]}]}}
requests: {give: {home: new, does: [write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, at: 8s, for: 15s}]
budgets: [{id: up, figure: availability, min: 80%}]
