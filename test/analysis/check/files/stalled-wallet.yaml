# The wallet's consumers stop for 20 s, so the p99 of the lag is a little over 20 s in every run.
version: 1
name: A stalled wallet
extends: spring-festival-2015.yaml
replace: [run, traffic, budgets]
run: {from: 2027-09-15 21:00, to: 45s, drain: 60s, scale: 1/40}
traffic:
  send: {background: [{from: 0s, to: 45s, rate: 2k/s}]}
sets: {count: 4}
faults:
  - {kind: stopConsumers, queue: wallet, at: 15s, for: 20s}
budgets:
  - {id: money, figure: bookLag, quantile: 99%, max: 1h}
