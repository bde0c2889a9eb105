# A fix is judged by the requests that it is for, and the list of other changes names their goals.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      only: {keys: services.origin.queue, misses: cart}
    answer: {search: {tried: {set: services.origin.servers=6, meets: img}}}

version: 1
name: whole
defaults: neutral
run: {from: 2026-11-27 10:00, to: 3min}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic: {img: {batch: 10, background: [{from: 0s, to: 3min, rate: 80/s}]}, cart: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {img: {does: [call: origin]}, cart: {does: [call: cart]}}
services:
  origin: {servers: 2, threads: 4, queue: 8, cores: 2, does: [logic: 15ms, wait: 30ms]}
  cart: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, call: tax], calls: {tax: {timeout: 1s}}}
partners: {tax: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: tax, delay: 700ms, at: 60s, for: 60s}]
budgets:
  - {id: img, figure: availability, steps: [img], min: 99.5%}
  - {id: cart, figure: latency, step: cart, quantile: 95%, max: 500ms}
