# A switch is thrown at the fault that does the harm, not at an earlier one that does little.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {switches.0.at: "12:00:30"}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 2s, cellular: 2s}}
traffic: {play: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {play: {does: [call: front]}}
services: {front: {threads: 30, does: [call: auth, {part: ads, does: [call: adserver]}]}}
partners: {auth: {serviceTime: 10ms}, adserver: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: auth, failures: 100%, at: 5s, for: 1s}
  - {kind: grayPartner, partner: adserver, delay: 3s, at: 30s, for: 25s}
switches: [{name: no ads, set: services.front.does.ads.share, to: 0%}]
budgets: [{id: up, figure: availability, min: 97%}]
