# A goal on the age of messages says why it is met beside late messages.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {soon: met}
    harm: {kind: late}
    notes: {code: counting, goals: soon}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic:
  upload: {background: [{from: 0s, to: 3min, rate: 5/s}, {from: 40s, to: 90s, rate: 15/s}]}
requests: {upload: {does: [logic: 20ms, publish: thumbs]}}
queues: {thumbs: {consumers: 40, serviceTime: {lognormal: {median: 1s, p99: 15s}}}}
budgets: [{id: soon, figure: queueAge, queue: thumbs, max: 10s}]
