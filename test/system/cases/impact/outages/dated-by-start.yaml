# Users give up after a minute. The outage has the time at which their requests began.
x-expect:
  - ask: run
    search: none
    outages: {only: {from: 29..30, to: 39..41}}
    lines: {has: {kind: when, text: "20:00:30 to 20:00:40 *"}, none: {kind: outage}}

version: 1
name: Retry after a lost region
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:02"}
regions:
  - {id: east, users: 50%, campuses: [east-1]}
  - {id: west, users: 50%, campuses: [west-1]}
traffic: {visit: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {visit: {does: [call: web], timeout: 1min, retries: 0}}
services: {web: {servers: {east: 2, west: 2}, threads: 25, does: [logic: 10ms]}}
faults: [{kind: loseRegion, region: east, at: 30s, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]
