# Requests that come only for a while are the cause, not the cores that they overload.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      has: {keys: traffic.bot.background.0.rate, facts: {kind: ended}}
      none: {kind: tooSmall}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
traffic:
  call: {background: [{from: 0s, to: 3min, rate: 50/s}]}
  bot: {background: [{from: 60s, to: 2min, rate: 150/s}]}
requests:
  call: {does: [call: gw]}
  bot: {does: [call: gw]}
services:
  gw: {servers: 2, threads: none, cores: 1, does: [logic: 1ms, call: core], calls: {core: {timeout: 2s}}}
  core: {servers: 2, threads: 16, cores: 1, queue: 500, does: [logic: {exponential: 15ms}]}
budgets:
  - {id: customers, figure: availability, steps: [call], min: 99.5%}
