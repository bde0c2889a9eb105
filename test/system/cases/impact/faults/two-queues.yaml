# Each stopped queue has its own count, and a healthy queue has none.
x-expect:
  - ask: run
    search: none
    observed: {only: [{kind: late, of: mails}, {kind: late, of: invoices}]}

version: 1
name: two queues
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [publish: mails, publish: invoices, publish: audit]}}
queues:
  mails: {consumers: 4, serviceTime: 100ms, allowedLag: 10s}
  invoices: {consumers: 4, serviceTime: 100ms, allowedLag: 10s}
  audit: {consumers: 4, serviceTime: 100ms, allowedLag: 10s}
faults:
  - {kind: stopConsumers, queue: mails, at: 20s, for: 20s}
  - {kind: stopConsumers, queue: invoices, at: 20s, for: 20s}
