# Faults that begin together share a period, which lists even the request type with few errors.
x-expect:
  - ask: run
    search: none
    observed:
      only: [{kind: unanswered, of: pay, count: 700..900}, {kind: unanswered, of: ship, count: 20..60}]

version: 1
name: rare request type
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {pay: {background: [{rate: 40/s}]}, ship: {background: [{rate: 2/s}]}}
requests: {pay: {does: [call: psp]}, ship: {does: [call: post]}}
partners: {psp: {serviceTime: 10ms}, post: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: psp, failures: 100%, at: 20s, for: 20s}
  - {kind: grayPartner, partner: post, failures: 100%, at: 20s, for: 20s}
