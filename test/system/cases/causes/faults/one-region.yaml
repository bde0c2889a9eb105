# A fault in one region is told with its region.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: faults.grayService.off, text: "*in west*"}
    timeline: {event: fault, at: 19..21, text: "*in west*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
regions: [{id: east, users: 50%, campuses: ["e"]}, {id: west, users: 50%, campuses: [w]}]
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {get: {does: [{call: api}]}}
services: {api: {servers: 4, threads: 20, does: [{logic: 5ms}]}}
faults: [{kind: grayService, service: api, region: west, failures: 100%, at: 20s, for: 10s}]
