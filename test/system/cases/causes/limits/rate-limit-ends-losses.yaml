# A limit that ends the losses, and hardly any slow answers, is told by the losses.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: partners.llm.limit, fewer: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {timeout: {wifi: 30s, cellular: 30s}, retries: 1}
traffic:
  chat: {background: [{from: 0s, to: 2min, rate: 4/s}, {from: 2min, to: 4min, rate: 7/s}]}
  history: {background: [{from: 0s, to: 4min, rate: 20/s}]}
requests:
  chat: {does: [call: api/chat]}
  history: {does: [call: api/history]}
services:
  api:
    servers: 2
    threads: 20
    cores: 2
    does: {chat: [logic: 10ms, call: llm, write: 1], history: [logic: 5ms, read: 2]}
    calls: {llm: {timeout: 25s, retries: 2, retryPause: 1s}}
partners:
  llm: {serviceTime: {lognormal: {median: 5s, p99: 20s}}, limit: 6/s, whenFull: refuse}
budgets:
  - {id: chat-up, figure: availability, steps: [chat], min: 98%}
  - {id: history-fast, figure: latency, step: history, max: 1s}
