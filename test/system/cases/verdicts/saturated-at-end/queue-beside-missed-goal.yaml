# A queue that falls behind at the end has a warning, although another goal is missed.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {up: missed}
    notes: {code: saturated}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {retries: 0}
traffic: {order: {background: [{from: "08:00", to: "08:01", rate: 10/s}, {from: "08:01", to: "08:04", rate: 24/s}]}}
requests: {order: {does: [call: maps, publish: dispatch]}}
partners: {maps: {serviceTime: 20ms}}
queues: {dispatch: {consumers: {all: 4}, serviceTime: 180ms, allowedLag: 60s}}
faults: [{kind: grayPartner, partner: maps, failures: 100%, at: "08:02:20", for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
