# A goal on recovery says so if seconds before the fault would miss it, too.
# Variant: good seconds.
x-expect:
  - ask: run
    search: none
    verdict: missed
    notes:
      none: {code: counting}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {track: {does: [call: web]}}
services: {web: {threads: 50, does: [call: post], calls: {post: {timeout: 5s}}}}
partners: {post: {serviceTime: {exponential: 100ms}}}
faults:
  - {name: blip, kind: grayPartner, partner: post, failures: 100%, at: 20s, for: 3s}
  - {kind: grayPartner, partner: post, failures: 3%, at: 23s, for: 12s}
budgets: [{id: back, figure: recovery, fault: blip, max: 8s}]
