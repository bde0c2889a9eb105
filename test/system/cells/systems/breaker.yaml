version: 1
name: Forty callers with a breaker each
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 5min, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 40
    threads: 2
    cores: 2
    does: [logic: 50ms, call: reviews]
    calls: {reviews: {timeout: 3s, whenFailed: goOn, breaker: {failures: 50%}}}
  reviews: {threads: none, does: [wait: 20ms]}
faults:
  - {kind: grayService, service: reviews, delay: 20s, at: "20:01", for: 3min}
budgets:
  - {id: pages, figure: availability, min: 99%}
