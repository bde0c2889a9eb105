# Expected: fail. One cell is 25 %, but the gate also takes the service down in all cells. If that risk is accepted, it passes.
version: 1
name: blast radius and a zone
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
sets: {count: 4}
requests: {get: {does: [call: app]}}
services: {app: {shards: sets, servers: 8, threads: 50, cores: 2, does: [logic: 10ms]}}
budgets: [{id: up, figure: availability, min: 95%}, {id: blast, figure: blastRadius, max: 25%}]
failures: {contain: [cell/*/down, service/app/down]}
