# Among saturated services, only callers wait for another one.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    timeline: {event: overload, text: "web * waiting for store"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: 50, does: [logic: 1ms, call: store]}
  store: {servers: 2, threads: 20, does: [wait: {exponential: 400ms}]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
