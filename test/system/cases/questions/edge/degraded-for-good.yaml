# A system has not recovered while its answers stay degraded.
x-expect:
  - ask: edge
    findings:
      first: {kind: recovery, text: "*does not recover*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
partners: {bank: {serviceTime: 100ms}}
budgets: [{id: core, figure: availability, min: 99%}]
services:
  shop: {threads: 50, does: [call: ads], calls: {ads: {timeout: 300ms, whenFailed: goOn}}}
  ads: {servers: 1, threads: 10, queue: 0, does: [call: bank]}
faults: [{kind: grayPartner, partner: bank, silent: 100%, at: 10s, for: 10s}]
