# Requests count by when they began, however long after the fault they fail.
x-expect:
  - ask: run
    search: none
    observed: {only: {kind: unanswered, from: 20, to: 35, count: 250..350}}
    result: {incidents: {only: {recoveredAfterMs: 15000}}}

version: 1
name: long timeout
defaults: neutral
run: {to: 100s}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [call: psp]}}
partners: {psp: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: psp, silent: 100%, at: 20s, for: 15s}
