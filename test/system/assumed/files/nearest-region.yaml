version: 1
name: The users of a lost region
defaults: neutral
run: {to: 50s}
client: {retries: 0}
regions:
  - {id: eu, users: 55%, campuses: [ams]}
  - {id: west, users: 15%, campuses: [sfo]}
  - {id: asia, users: 30%, campuses: [sin]}
lines:
  - {id: a-w, between: [asia, west], bandwidth: 10Gbps, delay: 85ms}
  - {id: a-e, between: [asia, eu], bandwidth: 10Gbps, delay: 130ms}
  - {id: w-e, between: [west, eu], bandwidth: 10Gbps, delay: 70ms}
access: {elsewhere: 5s}
traffic: {page: {background: [{rate: 100/s}]}}
requests: {page: {does: [call: cache]}}
services:
  cache: {servers: {eu: 6, west: 2, asia: 3}, threads: 20, queue: 5, cores: 1, does: [logic: 60ms]}
faults: [{kind: loseRegion, region: asia, at: 10s}]
budgets: [{id: after, figure: availability, when: {from: 20s, to: 50s}, min: 95%}]
