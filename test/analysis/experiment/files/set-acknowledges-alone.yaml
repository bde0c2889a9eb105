# Expected: no pass. With W = 1 the crashed primary alone has the last writes, which this scale seldom simulates.
version: 1
name: set acknowledges alone
extends: spring-festival-2015.yaml
replace: [run, traffic, budgets]
run: {from: 2027-02-06 20:00, to: 1min, drain: 30s, scale: 1/200}
traffic:
  shake: {rounds: [{name: round, at: 0s, frames: [{after: 0s, rate: 0/s}, {after: 20s, rate: 10k/s}, {after: 1min, rate: 10k/s}]}]}
  send: {background: [{from: 0s, to: 1min, rate: 300/s}]}
packets: {release: {rate: 500/s}}

sets: {count: 6, storage: {write: 1}}
faults:
  - {kind: crashReplica, set: set-01, replica: 0, disk: lost, at: 45s}
budgets:
  - {id: no-write-lost, figure: count, of: staleness.lostWrites, max: 0}
