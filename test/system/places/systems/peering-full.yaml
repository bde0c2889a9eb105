# Expected: fail; 50 %: 50/s x 200 kB = 80 Mbps through 40 Mbps
version: 1
name: peering full
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: de, users: 100%, campuses: [de-1]}]
carriers:
  entries: [{id: one, wifi: 50%, cellular: 50%}, {id: two, wifi: 50%, cellular: 50%}]
  downlink: {bandwidth: 200Mbps}
traffic: {photo: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {photo: {bytes: {up: 1kB, down: 200kB}, does: [call: api]}}
services: {api: {servers: 2, threads: 100, cores: 4, does: [logic: 5ms]}}
faults: [{kind: congestCarrier, region: de, carrier: one, capacity: 20%, at: 30s}]
budgets: [{id: up, figure: availability, carriers: [one], when: {from: 40s, to: 2min}, min: 95%}]
