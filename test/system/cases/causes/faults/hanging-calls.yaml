# Calls that get no answer hang, and do not fail.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayPartner.off, text: "*hung*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 50, does: [call: post], calls: {post: {timeout: 1s}}}}
partners: {post: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: post, silent: 20%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
