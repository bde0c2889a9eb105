version: 1
name: Our shop on Black Friday
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:02"}
plan: 3
costs: {serviceServer: 120 EUR/month}
traffic:
  browse: {background: [{from: "20:00", to: "20:02", rate: 80/s}]}
  buy: {background: [{from: "20:00", to: "20:02", rate: 8/s}]}
requests:
  browse: {does: [call: shop/browse]}
  buy: {does: [call: shop/buy]}
services:
  shop:
    servers: 4
    cores: 2
    threads: 25
    queue: 100
    does:
      browse: [logic: 50ms, read: 2]
      buy: [logic: 80ms, call: provider, write: 1]
partners:
  provider: {serviceTime: 300ms, limit: 100/s}
budgets:
  - {id: answered, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: browse, quantile: 99%, max: 800ms}
