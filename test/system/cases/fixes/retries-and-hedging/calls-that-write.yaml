# A retry of calls that change data has a condition, and a generous timeout.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has:
        set: {services.bank.calls.books.timeout: 1s, services.bank.calls.books.retries: 1}
        hasCondition: true
      none: {keys: "*.retries", hasCondition: false}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {transfer: {background: [{from: 0s, to: 1min, rate: 40/s}]}}
requests: {transfer: {does: [call: bank]}}
services:
  bank: {threads: 20, does: [logic: 5ms, call: books]}
  books: {threads: 40, does: [logic: 4ms, write: 1]}
faults: [{kind: degradeCalls, from: bank, to: books, loss: 2%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]
