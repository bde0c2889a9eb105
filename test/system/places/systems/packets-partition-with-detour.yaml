# Expected: nearly all: copies can take the detour through tj, as calls do
version: 1
name: packets partition with detour
run: {to: "20:01:20", drain: 20s, scale: 1/100, seed: small}
population: {users: 200k}
traffic:
  shake: {background: [{from: "20:00", to: "20:02", rate: 10k/s}], rounds: [{name: round 20:00, at: "20:00:20", frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 20k/s}, {after: 80s, rate: 0/s}]}]}
  send: {background: [{from: "20:00", to: "20:02", rate: 100/s}], rounds: []}
packets: {won: {shares: 6}, release: {rate: 400/s}, reaction: {uniform: {min: 500ms, max: 20s}}}
sets: {count: 12, storage: {placement: [0, 1, 0], regions: [0, 0, 1], write: 3, recovery: 1s}}
regions: [{id: sz, users: 43%, campuses: [sz-1, sz-2]}, {id: sh, users: 43%, campuses: [sh-1, sh-2]}, {id: tj, users: 14%, campuses: [tj-1], orders: sz}]
lines:
  - {id: sz-sh-main, between: [sz, sh], bandwidth: 10Gbps, delay: 15ms}
  - {id: sz-sh-backup, between: [sz, sh], bandwidth: 10Gbps, delay: 19ms}
  - {id: a, between: [sz, tj], bandwidth: 10Gbps, delay: 20ms}
  - {id: b, between: [sh, tj], bandwidth: 10Gbps, delay: 12ms}
faults: [{kind: partitionRegions, between: [sz, sh], at: "20:00:20", for: 30s}]
budgets: [{id: sent, figure: availability, steps: [send], min: 95%}]
