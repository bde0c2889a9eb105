version: 1
name: Flash sale
defaults: neutral
run: {from: 2026-11-27 19:58, to: "20:06"}

traffic:
  browse:
    background: [{from: "19:58", to: "20:06", rate: 20/s}]
    peaks: [{at: "20:00", rate: 150/s, rampUp: 10s, for: 2min}]
  buy:
    background: [{from: "19:58", to: "20:06", rate: 2/s}]
    peaks: [{at: "20:00", rate: 30/s, rampUp: 10s, for: 2min}]
requests:
  browse: {does: [call: shop/browse], timeout: 2s}
  buy: {does: [call: shop/buy], timeout: 5s, retries: 2}
services:
  shop:
    servers: 2
    cores: 2
    threads: 25
    autoscale: {min: 2, max: 8, cpu: 60%, startup: 45s}
    rateLimit: 200/s
    does:
      browse: [logic: 25ms, cache: products]
      buy: [logic: 40ms, call: provider, write: 1]
caches:
  products: {hitRate: 90%, miss: [read: 2]}
partners:
  provider: {serviceTime: {p50: 200ms, p99: 900ms}, errorRate: 0.1%}

budgets:
  - {id: fast, figure: latency, percentile: 99, steps: [buy], max: 1500ms}
  - {id: up, figure: availability, min: 99.9%}
