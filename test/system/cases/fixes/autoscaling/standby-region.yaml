# The standby gets a higher maximum, and the lost region no servers.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.app.scaling.max: "{east: 10, west: *}"}, meets: back}

version: 1
name: pilot light
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0, timeout: {wifi: 2s, cellular: 2s}}
regions: [{id: east, users: 100%, campuses: [east-a]}, {id: west, users: 0%, campuses: [west-a]}]
access: {elsewhere: 10s}
traffic: {book: {background: [{from: 0s, to: 3min, rate: 25/s}]}}
requests: {book: {does: [call: app]}}
services:
  app: {servers: {east: 5, west: 1}, threads: 5, queue: 5, cores: 1, start: {takes: 5s}, scaling: {min: 6, max: 12, target: 60%}, does: [logic: 100ms]}
faults: [{kind: loseRegion, region: east, at: 10s}]
budgets: [{id: back, figure: availability, when: {from: 2min, to: 3min}, min: 98%}]
