# Two fixes that each meet one goal are told together, even if one has a condition.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [services.search.choose, services.shop.calls.stripe.retries]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic:
  browse: {background: [{from: 0s, to: 3min, rate: 60/s}]}
  pay: {background: [{from: 0s, to: 3min, rate: 10/s}]}
client: {retries: 0}
requests: {browse: {does: [{call: shop/browse}]}, pay: {does: [{call: shop/pay}]}}
services:
  shop:
    servers: 3
    threads: 30
    cores: 2
    does: {browse: [{logic: 10ms}, {call: search}], pay: [{logic: 10ms}, {call: stripe}]}
    calls: {search: {timeout: 1s}, stripe: {timeout: 8s}}
  search: {servers: 3, threads: 10, cores: 2, does: [{logic: {exponential: 30ms}}]}
partners: {stripe: {serviceTime: 500ms}}
faults:
  - {kind: grayService, name: noisy neighbour, service: search, servers: 1, slower: 10, at: 30s, for: 40s}
  - {kind: grayPartner, name: stripe errors, partner: stripe, failures: 30%, at: 110s, for: 40s}
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.5%}
  - {id: paying, figure: availability, steps: [pay], min: 99%}
