# A plan does not judge switches by a lucky run, but by a run that needs them.
x-expect:
  - ask: plan
    findings:
      first: {kind: unlucky}
      none: {kind: harmful}
    switches: {text: "*shed*", use: set}

version: 1
name: Login
defaults: neutral
run: {from: 2026-11-27 10:00, to: "10:03"}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {login: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: auth], calls: {auth: {timeout: 1s, retries: 2}}}
  auth: {servers: 5, threads: 2, cores: 2, queue: 100, does: [logic: {lognormal: {median: 100ms, p99: 250ms}}]}
faults: [{kind: grayService, service: auth, slower: 3, at: 40s, for: 15s}]
switches: [{name: shed, set: access.admit, to: 30%}]
budgets: [{id: avail, figure: availability, min: 70%}]
