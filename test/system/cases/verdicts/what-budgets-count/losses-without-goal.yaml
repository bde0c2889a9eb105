# If most losses are of requests without a goal, the missed goal has its own figure.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    goals: {users: missed}
    causes: {keys: services.web.overload.rate, figures: {users: 0.995..1}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  user: {background: [{from: 0s, to: 1min, rate: 20/s}]}
  bot: {background: [{from: 20s, to: 40s, rate: 150/s}]}
requests: {user: {does: [call: web]}, bot: {does: [call: web]}}
services: {web: {servers: 2, threads: 30, overload: {kind: tokenBucket, rate: 30/s}, does: [logic: 10ms]}}
budgets: [{id: users, figure: availability, steps: [user], min: 99.5%}]
