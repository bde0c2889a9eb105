# Expected: fail (or no verdict). The gate takes one cell of three: 33 %, against 10 %.
version: 1
name: blast radius and the gate
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: us, users: 100%, campuses: [us-a, us-b, us-c]}]
sets: {count: 3}
traffic: {chat: {background: [{from: 0s, to: 3min, rate: 45/s}]}}
requests: {chat: {does: [call: router]}}
services:
  router: {servers: 3, threads: 20, cores: 2, does: [logic: 1ms, call: app], calls: {app: {timeout: 10s}}}
  app: {shards: sets, servers: 6, threads: 50, cores: 2, does: [logic: 10ms, write: 1]}
budgets: [{id: up, figure: availability, min: 99%}, {id: blast, figure: blastRadius, max: 10%}]
failures: {contain: [cell/set-00/down]}
