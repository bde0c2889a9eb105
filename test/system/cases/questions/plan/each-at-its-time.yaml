# Switches against different faults are combined, each at its own time.
x-expect:
  - ask: plan
    fixes: {keys: [switches.0.at, switches.1.at]}
    switches: {text: no ads, use: set}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 90s, rate: 20/s}]}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 20, does: [logic: 5ms, {part: ads, does: [call: ads]}, {part: tips, does: [call: tips]}]}}
partners: {ads: {serviceTime: 20ms}, tips: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: ads, failures: 100%, at: 10s, for: 20s}
  - {kind: grayPartner, partner: tips, failures: 100%, at: 50s, for: 20s}
switches:
  - {name: no ads, set: services.web.does.ads.share, to: 0%}
  - {name: no tips, set: services.web.does.tips.share, to: 0%}
budgets: [{id: up, figure: availability, min: 99%}]
