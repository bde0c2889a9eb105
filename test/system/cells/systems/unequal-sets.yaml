version: 1
name: Operators add servers to unequal sets
defaults: neutral
run: {to: 60s}
client: {retries: 0}
regions: [{id: north, users: 80%, campuses: [n1, n2]}, {id: south, users: 20%, campuses: [s1, s2]}]
sets: {count: 4}
traffic: {page: {background: [{rate: 200/s}]}}
requests: {page: {does: [call: web], timeout: 2s}}
services: {web: {shards: sets, servers: {north: 8, south: 2}, threads: 1, does: [logic: 42ms]}}
actions: [{set: services.web.servers, to: 12, at: 20s}]
budgets: [{id: up, figure: availability, when: {from: 30s, to: 60s}, min: 99%}]
