# Requests that found no server, and were not sent again, are told as unanswered.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {only: {harm: {kind: unanswered}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
regions: [{id: eu, users: 100%, campuses: [az-a, az-b, az-c]}]
traffic: {get: {background: [{from: 0s, to: 3min, rate: 200/s}]}, put: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {get: {does: [call: api/get]}, put: {does: [call: api/put]}}
services:
  api:
    servers: 9
    threads: 32
    cores: 1
    does: {get: [logic: {exponential: 20ms}, read: 1], put: [logic: 25ms, write: 1]}
    health: {passive: {failures: 3}}
faults: [{kind: loseIdc, idc: az-b, at: 60s, for: 60s}]
