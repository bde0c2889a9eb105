# A short outage is not averaged away among steady losses.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: losses, at: 59..61}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic: {api: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {api: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [call: auth, logic: 5ms], calls: {auth: {timeout: 500ms, retries: 0}}}
  auth: {servers: 3, threads: 8, cores: 1, does: [logic: {exponential: 50ms}]}
faults: [{kind: loseServers, service: auth, servers: 2, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
