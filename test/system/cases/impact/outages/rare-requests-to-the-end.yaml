# The outage of a rare kind of requests lasts to the end if none of them is answered again.
x-expect:
  - ask: run
    search: none
    verdict: met
    outages: {from: 90..92, isOpenEnded: true, about: save}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {view: {background: [{from: 0s, to: 3min, rate: 50/s}]}, save: {background: [{from: 0s, to: 3min, rate: 0.5/s}]}}
requests: {view: {does: [call: app/view]}, save: {does: [call: app/save]}}
services:
  app: {servers: 4, threads: 50, cores: 2, does: {view: [logic: 10ms], save: [logic: 10ms, call: s3]}}
partners: {s3: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: s3, failures: 100%, at: 90s}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: view, max: 1s}
