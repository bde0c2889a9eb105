# A fix that saves the requests, but misses a goal on latency, counts its slow answers.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      keys: services.bot.scaling.by
      misses: fast
      fewer: unanswered
      counts: {slow fast: 1..}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  chat: {background: [{from: 0s, to: 4min, rate: 3/s}, {from: 1min, to: 3min, rate: 3/s}]}
  faq: {background: [{from: 0s, to: 4min, rate: 20/s}]}
requests: {chat: {timeout: 20s, does: [{call: bot/chat}]}, faq: {does: [{call: bot/faq}]}}
services:
  bot:
    cores: 1
    threads: 10
    scaling: {min: 2, max: 10, by: cores, target: 70%}
    start: {takes: 20s}
    does: {chat: [{logic: 15ms}, {call: llm}], faq: [{logic: 8ms}]}
partners: {llm: {serviceTime: {lognormal: {median: 3s, p99: 9s}}, timeout: 15s}}
budgets:
  - {id: up, figure: availability, steps: [chat], min: 99%}
  - {id: fast, figure: latency, step: faq, quantile: 95%, max: 500ms}
