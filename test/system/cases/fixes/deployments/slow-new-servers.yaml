# A deployment whose slow new servers are overloaded says so, and gets the least busy server as advice.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.app.choose: leastBusy}}
    timeline: {event: overload, text: app *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic: {list: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {list: {does: [call: app]}}
services: {app: {servers: 4, threads: 50, cores: 1, start: {takes: 25s, slower: 4, for: 30s}, does: [logic: 25ms]}}
faults: [{kind: restartServers, service: app, maxSurge: 1, maxUnavailable: 1, drain: 5s, at: 30s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
