# Expected: pass; 97.5 %: a fifth of the users lose 15 s of 120 s
version: 1
name: carrier lost
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: de, users: 100%, campuses: [de-1]}]
carriers:
  entries: [{id: big, wifi: 50%, cellular: 50%}, {id: mid, wifi: 30%, cellular: 30%}, {id: small, wifi: 20%, cellular: 20%}]
access: {failover: 15s}
traffic: {ride: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {ride: {does: [call: api]}}
services: {api: {servers: 2, threads: 100, cores: 4, does: [logic: 5ms]}}
faults: [{kind: loseEntry, region: de, carrier: small, at: 30s}]
budgets: [{id: up, figure: availability, min: 96%}]
