# Lost calls get a retry, and an idle service keeps its threads.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has: {keys: services.web.calls.auth.retries}
      none: {keys: services.*.threads}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {login: {does: [call: web]}}
services:
  web: {servers: 3, cores: 2, threads: 30, does: [logic: 10ms, call: auth], calls: {auth: {timeout: 1.7s}}}
  auth: {servers: 2, cores: 2, threads: 30, does: [logic: 20ms]}
faults: [{kind: degradeCalls, from: web, to: auth, loss: 30%, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99.5%}]
