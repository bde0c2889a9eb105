# A switch waits for the fault that it is against.
x-expect:
  - ask: plan
    fixes:
      first: {set: {switches.0.at: "12:00:30"}}
    switches: {text: no ads, back: "12:00:50"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 20, does: [call: cache, {part: ads, does: [call: ads]}]}}
partners: {cache: {serviceTime: 5ms}, ads: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: cache, delay: 5ms, at: 10s, for: 5s}
  - {kind: grayPartner, partner: ads, failures: 100%, at: 30s, for: 20s}
switches: [{name: no ads, set: services.web.does.ads.share, to: 0%}]
budgets: [{id: up, figure: availability, min: 99%}]
