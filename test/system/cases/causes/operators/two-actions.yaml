# Each of two actions is a cause of its own, and can be switched off.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only:
        - {keys: actions.0.off, meets: paid, changes: 1}
        - {keys: actions.1.off, meets: shown, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}, show: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [call: bank]}, show: {does: [call: maps]}}
partners: {bank: {serviceTime: 20ms}, maps: {serviceTime: 20ms}}
actions: [{set: partners.bank.made, to: 0%, at: 10s, for: 10s}, {set: partners.maps.made, to: 0%, at: 40s, for: 8s}]
budgets: [{id: paid, figure: availability, steps: [pay], min: 99%}, {id: shown, figure: availability, steps: [show], min: 99%}]
