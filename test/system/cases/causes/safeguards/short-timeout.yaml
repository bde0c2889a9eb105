# A timeout that ends calls before their answers is named, with its duration.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.calls.api.timeout}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 40, does: [logic: 1ms, call: api], calls: {api: {timeout: 100ms}}}
  api: {threads: 40, does: [wait: {lognormal: {median: 90ms, p99: 300ms}}]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
