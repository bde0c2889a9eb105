# A plan adds a switch that helps only beside another one, if that leaves a goal undecided.
x-expect:
  - ask: plan
    fixes:
      first: {keys: [switches.0.at, switches.1.at]}

version: 1
name: two partners
defaults: neutral
run: {from: 2026-11-27 16:00, to: "16:03"}
client: {timeout: {wifi: 8s, cellular: 8s}, retries: 1}
traffic: {quote: {background: [{from: "16:00", to: "16:03", rate: 20/s}]}}
requests: {quote: {does: [call: travel]}}
services:
  travel: {servers: 2, threads: 40, does: [call: first], calls: {first: {timeout: 2500ms, whenFailed: {call: spare}}, spare: {timeout: 2500ms}}}
partners:
  first: {serviceTime: {lognormal: {median: 400ms, p99: 1500ms}}}
  spare: {serviceTime: {lognormal: {median: 600ms, p99: 2s}}}
faults:
  - {kind: grayPartner, partner: first, silent: 100%, at: "16:00:30", for: 70s}
  - {kind: grayPartner, partner: spare, slower: 4, at: "16:01:10", for: 60s}
switches:
  - {name: skip, set: partners.first.made, to: 0%}
  - {name: wait longer, set: services.travel.calls.spare.timeout, to: 6s}
budgets: [{id: quotes, figure: availability, min: 97%}]
