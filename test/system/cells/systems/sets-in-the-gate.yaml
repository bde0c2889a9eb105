version: 1
name: sets in the gate
defaults: neutral
run: {to: 2min}
traffic: {put: {background: [{rate: 10/s}]}}
requests: {put: {does: [write: 1]}}
sets:
  count: 2
  storage: {write: 1, asyncLag: 1s, recovery: 5s, failover: {detection: 4s, election: 1s}}
budgets:
  - {id: rto, figure: rto, of: sets, max: 10s}
  - {id: rpo, figure: rpo, of: sets, max: 5s}
failures: {survive: [leader]}
