# A switch that meets a goal carries the warning of its own run.
x-expect:
  - ask: plan
    findings:
      first: {kind: remedy, text: "*blocked on geo*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}, {from: 20s, to: 40s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, cores: 1, threads: 16, queue: 30, does: [logic: 15ms, {part: recs, does: [logic: 25ms]}, call: geo]}
partners: {geo: {serviceTime: 50ms}}
budgets: [{id: up, figure: availability, min: 98%}]
faults: [{kind: grayPartner, partner: geo, silent: 10%, at: 10s, for: 6s}]
switches: [{name: no recs, set: services.web.does.recs.share, to: 0%}]
