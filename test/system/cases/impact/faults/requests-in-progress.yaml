# A fault also gets the long requests that began before it.
x-expect:
  - ask: run
    search: none
    observed: {only: {kind: unanswered, count: 250..350, before: 0}}

version: 1
name: requests in progress
defaults: neutral
run: {to: 100s}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 500, does: [wait: 5s, call: psp]}}
partners: {psp: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: psp, failures: 100%, at: 30s, for: 15s}
