# Expected: fail (or no verdict). The plan needs 15/s x 230 ms = 3.45 consumers at work; of 4, a lost zone leaves 2 or 3.
version: 1
name: order with too few consumers
defaults: neutral
run: {from: 2027-11-26 10:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}]
traffic:
  browse: {background: [{from: 0s, to: 2min, rate: 20/s}]}
  buy: {background: [{from: 0s, to: 2min, rate: 5/s}]}
requests:
  browse: {does: [call: shop/browse]}
  buy: {does: [call: shop/buy]}
services:
  shop:
    servers: 3
    threads: 20
    cores: 1
    health: {every: 2s, failures: 2}
    does:
      browse: [logic: 50ms]
      buy: [logic: 50ms, publish: invoices]
queues: {invoices: {in: [eu-a, eu-b, eu-c], consumers: 3, serviceTime: 230ms}}
plan: 3
costs: {serviceServer: 80 EUR/month}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: browse, quantile: 95%, max: 2s}
  - {id: invoices, figure: queueAge, queue: invoices, max: 1min}
failures: {survive: [campus]}
