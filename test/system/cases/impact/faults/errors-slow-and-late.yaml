# Errors, slow responses and late messages do not hide each other.
x-expect:
  - ask: run
    search: none
    observed: [{kind: unanswered, count: 1..30}, {kind: slow, count: 500..700}, {kind: late, of: sync}]
    result: {incidents: {only: {harm: {kind: late}, unanswered: {of: pay}}}}

version: 1
name: errors slow and late
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [call: psp, publish: sync]}}
partners: {psp: {serviceTime: 100ms}}
queues: {sync: {consumers: 8, calls: psp, allowedLag: 10s}}
faults:
  - {kind: grayPartner, partner: psp, delay: 2s, failures: 1.5%, at: 20s, for: 30s}
