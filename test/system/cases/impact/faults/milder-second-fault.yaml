# A fault has its own count even if more requests failed just before it.
x-expect:
  - ask: run
    search: none
    observed:
      only: [{from: 20, to: 40, count: 340..460, before: 0}, {from: 40, to: 80, count: 340..460, before: 150..250}]
    result: {incidents: {none: {harm: {count: ..340}}}}

version: 1
name: milder second fault
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [call: psp]}}
partners: {psp: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: psp, failures: 100%, at: 20s, for: 20s}
  - {kind: grayPartner, partner: psp, failures: 50%, at: 40s, for: 40s}
