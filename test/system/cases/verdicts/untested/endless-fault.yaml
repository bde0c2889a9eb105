# A goal that is met only thanks to the time before an endless fault has a warning.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested, text: "*not ended*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 5min, rate: 60/s}]}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 2, threads: 40, does: [logic: 5ms, call: stock], calls: {stock: {timeout: 1s}}}
  stock: {servers: 2, threads: 20, does: [logic: 10ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 2%, at: 4min}]
budgets: [{id: up, figure: availability, min: 99%}]
