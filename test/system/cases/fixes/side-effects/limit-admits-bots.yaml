# A higher rate limit names the requests without a goal that it lets in.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.api.overload.rate, notes: side-effect}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {user: {background: [{from: 0s, to: 1min, rate: 30/s}]}, bot: {background: [{from: 20s, to: 50s, rate: 65/s}]}}
requests: {user: {does: [call: api]}, bot: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, cores: 1, overload: {kind: tokenBucket, rate: 25/s, burst: 20}, does: [logic: 10ms]}
budgets: [{id: up, figure: availability, steps: [user], min: 99.5%}]
