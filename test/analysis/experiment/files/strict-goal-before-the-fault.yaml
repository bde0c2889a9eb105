# Expected: pass. "calm" is for the time before the written fault. Without a server, 75 % is within "always".
version: 1
name: strict goal before the fault
defaults: neutral
run: {to: 4min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 4min, rate: 30/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 50, cores: 1, health: {every: 2s, failures: 2}, does: [logic: 25ms]}}
faults: [{kind: loseServers, service: api, servers: 1, at: 2min, for: 1min}]
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: calm, figure: utilisation, of: services, max: 55%, when: {to: 2min}}
  - {id: always, figure: utilisation, of: services, max: 95%}
failures: {survive: [server/api/down]}
