version: 1
name: money lost
run: {to: 1min, scale: 1/1}
population: {users: 2k}
sets: {count: 2}
access: {servers: 18}
traffic:
  shake: {background: [{from: 0s, to: 1min, rate: 1/s}], rounds: []}
  send: {background: [{from: 0s, to: 1min, rate: 1/s}], rounds: []}
packets: {reaction: 1s}
queues: {reconciliation: {enabled: false}}
faults: [{kind: loseMessages, queue: wallet, share: 100%, at: 0s}]
budgets: [{id: money-exact, figure: ledgerError, max: 0 CNY}]
