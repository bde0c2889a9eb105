# A small shop whose payment provider is slow for a minute. Tests, studies and benchmarks read it, so a change moves their numbers.
version: 1
name: Our shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}

traffic:
  browse: {background: [{from: "20:00", to: "20:05", rate: 200/s}]}
  buy: {background: [{from: "20:00", to: "20:05", rate: 20/s}]}
requests:
  browse: {does: [call: shop/browse]}
  buy: {does: [call: shop/buy]}
services:
  shop:
    servers: 4
    threads: 25                            # of each server; a request keeps one until it is answered
    does:
      browse: [logic: 10ms, read: 2]       # work, and reads of the database
      buy: [logic: 20ms, call: provider, write: 1]
partners:
  provider: {serviceTime: 300ms}

faults:
  - {kind: grayPartner, partner: provider, delay: 20s, at: "20:02", for: 1min}
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.9%}
