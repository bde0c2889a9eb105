# Expected: fail. Two servers do 40 exports a second, and one does 20.
version: 1
name: goodput and the gate
defaults: neutral
run: {from: 2027-03-01 10:00, to: 1min}

client: {retries: 0}
traffic: {export: {closed: {clients: 6, think: 0s}}}
requests: {export: {does: [call: worker], timeout: 5s}}
services:
  worker: {servers: 2, threads: 10, cores: 1, health: {every: 2s}, does: [logic: 50ms]}
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: throughput, figure: goodput, min: 30/s}
failures: {survive: [server/worker/down], within: 20s}
