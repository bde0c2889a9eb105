# Expected: 209 ms: each opening waits for a copy that is 100 ms away
version: 1
name: packets faster than the line
run: {to: "20:01:20", drain: 20s, scale: 1/100, seed: small}
population: {users: 200k}
traffic:
  shake: {background: [{from: "20:00", to: "20:02", rate: 10k/s}], rounds: [{name: round 20:00, at: "20:00:20", frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 20k/s}, {after: 80s, rate: 0/s}]}]}
  send: {background: [{from: "20:00", to: "20:02", rate: 100/s}], rounds: []}
packets: {won: {shares: 6}, release: {rate: 400/s}, reaction: {uniform: {min: 500ms, max: 20s}}}
sets: {count: 12, storage: {placement: [0, 1, 0], regions: [0, 0, 1], write: 3, recovery: 1s}}
faults: [{kind: degradeLine, line: sz-sh-main, extraDelay: 85ms, at: "20:00"}]
budgets: [{id: fast, figure: latency, step: open, clock: service, quantile: 50%, max: 100ms}]
