# Responses without an optional call are observed during its fault.
x-expect:
  - ask: run
    search: none
    observed: {only: {kind: degraded, of: pay, count: 340..460}}

version: 1
name: degraded responses
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [call: psp], calls: {psp: {whenFailed: goOn}}}}
partners: {psp: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: psp, failures: 100%, at: 20s, for: 20s}
