# If the service that fails stores data, nobody is advised to answer without it.
x-expect:
  - ask: run
    verdict: missed
    lines: {kind: standby, about: claims}
    fixes: []

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {claim: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {claim: {does: [call: portal]}}
services:
  portal: {threads: 60, does: [logic: 5ms, call: claims]}
  claims: {threads: 60, does: [read: 1, write: 1]}
faults: [{kind: loseServers, service: claims, at: 20s, for: 20s}]
budgets: [{id: claims, figure: availability, min: 99%}]
