# The west serves all users until the servers of the east have started.
version: 1
name: region returns before its servers
defaults: neutral
run: {from: 2027-03-01 10:00, to: 150s}

regions: [{id: east, users: 50%, campuses: [east-a]}, {id: west, users: 50%, campuses: [west-a]}]
access: {elsewhere: 20s}
client: {retries: 0}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web], timeout: 3s}}
services:
  web: {servers: {east: 3, west: 3}, threads: 50, cores: 2, start: {takes: 60s}, does: [logic: 10ms]}
faults:
  - {kind: loseRegion, name: outage, region: east, at: 5s, for: 30s}
budgets:
  - {id: afterwards, figure: availability, when: {from: 30s}, min: 95%}
