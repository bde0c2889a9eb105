# A switch that only changes which runs collapse is neither advised nor forbidden.
x-seeds: 8
x-expect:
  - ask: plan
    findings:
      has: {kind: unsureSwitch, text: "*disagree*shed*"}
      none: [{kind: remedy}, {kind: harmful}]

version: 1
name: login
defaults: neutral
run: {from: 2026-11-27 09:00, to: 2min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2, retryPause: 500ms}
traffic:
  login: {background: [{from: 0s, to: 2min, rate: 10/s}]}
  refresh: {background: [{from: 0s, to: 2min, rate: 20/s}]}
requests: {login: {does: [call: auth/login]}, refresh: {does: [call: auth/refresh]}}
services:
  auth:
    servers: 3
    threads: 20
    cores: 1
    queue: 200
    start: {takes: 20s}
    does: {login: [logic: {lognormal: {median: 120ms, p99: 250ms}}], refresh: [logic: 5ms]}
faults: [{kind: loseServers, service: auth, servers: 2, at: 20s, for: 15s}]
switches: [{name: shed, set: requests.login.admit, to: 40%, for: 15s}]
budgets: [{id: up, figure: availability, min: 99%}]
