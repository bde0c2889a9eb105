# If only some requests hang, the first lines say since when, and not only when their clients gave up.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 9..11, to: 34..36}
    timeline: {has: {event: recovery, at: 49..51}, none: {event: over}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 15s, cellular: 15s}, retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 1, threads: none, does: [call: maps]}}
partners: {maps: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: maps, silent: 50%, at: 10s, for: 25s}]
