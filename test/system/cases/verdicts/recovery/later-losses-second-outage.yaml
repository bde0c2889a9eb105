# A single request that is lost long after a fault does not prolong the recovery, but a second outage does.
# Variant: second outage.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {back: missed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 100/s}]}, odd: {background: [{from: 50s, to: 51s, rate: 5/s}]}}
requests: {pay: {does: [call: bank]}, odd: {does: [call: broken]}}
partners: {bank: {serviceTime: 20ms}, broken: {serviceTime: 20ms, made: 0%}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 10s, for: 3s}]
budgets: [{id: back, figure: recovery, fault: grayPartner, good: 99.9%, max: 10s}]
