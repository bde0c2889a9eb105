# At 8 % loss, TCP needs six round trips for a response of 38 kB.
version: 1
name: festival pictures on a congested carrier
extends: ../../../../scenarios/spring-festival-2015.yaml
replace: [run, traffic, budgets]
run: {from: 2027-02-06 20:00, to: 1min, drain: 30s, scale: 1/500}
traffic:
  shake: {rounds: [{name: round, at: 0s, frames: [{after: 0s, rate: 0/s}, {after: 20s, rate: 100k/s}, {after: 1min, rate: 100k/s}]}]}
  send: {background: [{from: 0s, to: 1min, rate: 300/s}]}
packets: {release: {rate: 500/s}}
sets: {count: 6}
network: {resend: null}
bytes: {prepush: false}
faults:
  - {kind: congestCarrier, name: jam, region: sz, carrier: mobile, capacity: 67%, extraRtt: 120ms, loss: 8%, at: 20s}
budgets:
  - {id: smooth, figure: latency, step: shake, regions: [sz], carriers: [mobile], quantile: 50%, when: {during: jam}, max: 700ms}
