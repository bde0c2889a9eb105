# Messages that a later spike makes late are outside the period of a fault.
x-expect:
  - ask: run
    search: none
    harm: {kind: late, about: mails}
    observed: []
    result: {incidents: {only: {harm: {count: 0}}}}

version: 1
name: spike after stopped queue
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 20/s}, {from: 50s, to: 60s, rate: 80/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [publish: mails]}}
queues:
  mails: {consumers: 4, serviceTime: 100ms, allowedLag: 10s}
faults:
  - {kind: stopConsumers, queue: mails, at: 20s, for: 3s}
