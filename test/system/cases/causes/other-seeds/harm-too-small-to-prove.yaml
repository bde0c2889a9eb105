# A fault whose harm is too small to prove is named with the harm at its time.
x-expect:
  - ask: why
    verdict: missed
    causes:
      only: {keys: faults.1.off, unsure: [booking, searching]}
    notes: {code: unexplained, text: "*hrs*"}

version: 1
name: whole
defaults: neutral
run: {from: 2026-11-27 10:00, to: 3min}
client: {timeout: {wifi: 6s, cellular: 6s}, retries: 0}
traffic:
  search: {background: [{from: 0s, to: 3min, rate: 30/s}]}
  book: {background: [{from: 0s, to: 3min, rate: 4/s}]}
requests:
  search: {does: [call: agg/search]}
  book: {does: [call: agg/book]}
services:
  agg:
    servers: 2
    threads: 30
    cores: 2
    does:
      search: [logic: 10ms, all: [{call: expedia}, {call: hrs}]]
      book: [logic: 10ms, call: hrs, write: 1]
    calls: {expedia: {timeout: 5s}, hrs: {timeout: 5s, retries: 1}}
partners:
  expedia: {serviceTime: {lognormal: {median: 400ms, p99: 2s}}}
  hrs: {serviceTime: 300ms, limit: 40/s, whenFull: refuse}
faults:
  - {name: hrs flaky, kind: grayPartner, partner: hrs, failures: 30%, at: 30s, for: 40s}
  - {name: expedia slow, kind: grayPartner, partner: expedia, slower: 5, at: 100s, for: 40s}
budgets:
  - {id: booking, figure: availability, steps: [book], min: 97%}
  - {id: searching, figure: availability, steps: [search], min: 95%}
