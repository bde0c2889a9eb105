# A server is not said to fail its checks when its fault ends.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {first: {foundAfterMs: 21000..31000}}}
    timeline:
      none: {event: health, at: 92..}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {product: {background: [{from: 0s, to: 3min, rate: 25/s}]}}
requests: {product: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: reviews], calls: {reviews: {timeout: 2s, whenFailed: goOn}}}
  reviews: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms]}
faults: [{kind: grayService, service: reviews, frozen: true, at: 1min, for: 1min}]
