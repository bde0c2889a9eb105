# If access servers wait too long for one database, a shorter timeout is advised.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {network.callTimeout: 1s}, meets: pages, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [read: 1]}}
access: {servers: 1, workers: 10, blocking: true}
sets: {count: 10, health: {maskedMax: 0%}}
network: {callTimeout: 10s}
faults: [{kind: graySet, set: set-00, delay: 30s, at: 0s, for: 60s}]
budgets: [{id: pages, figure: availability, min: 85%}]
