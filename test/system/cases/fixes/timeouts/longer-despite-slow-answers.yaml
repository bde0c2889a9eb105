# A longer timeout that meets the goal is advised, although a few of the saved requests take over 10 s.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.bot.calls.llm.timeout: 4..60}, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {timeout: {wifi: 30s, cellular: 30s}, retries: 0}
traffic: {ask: {background: [{from: 0s, to: 4min, rate: 5/s}]}}
requests: {ask: {does: [call: bot]}}
services: {bot: {servers: 2, threads: 50, does: [logic: 20ms, call: llm], calls: {llm: {timeout: 3s, retries: 2}}}}
partners: {llm: {serviceTime: {lognormal: {median: 2.5s, p99: 12s}}, connections: 30}}
budgets: [{id: up, figure: availability, min: 99%}]
