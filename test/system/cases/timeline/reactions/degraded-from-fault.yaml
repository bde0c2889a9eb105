# Degraded answers begin with their fault, although single calls failed before it.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: fallback, at: 39..41, text: "*without ads*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 100, does: [call: ads], calls: {ads: {timeout: 200ms, whenFailed: goOn}}}}
partners: {ads: {serviceTime: {exponential: 40ms}}}
faults: [{kind: grayPartner, partner: ads, failures: 100%, at: 40s, for: 10s}]
