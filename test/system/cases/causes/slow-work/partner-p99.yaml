# A partner whose own p99 is beyond a goal is its cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: partners.model.serviceTime}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 1}
traffic: {chat: {background: [{from: 0s, to: 4min, rate: 12/s}]}}
requests: {chat: {does: [call: bot]}}
services: {bot: {servers: 2, threads: 80, does: [logic: 10ms, call: model]}}
partners: {model: {serviceTime: {lognormal: {median: 2s, p99: 9s}}, timeout: 30s}}
budgets: [{id: answers, figure: latency, step: chat, max: 7s}]
