# A burst of a rare kind of requests is not told as their return, nor as lasting to the end if the traffic stops
# before.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 30..32, to: 50..52, isOpenEnded: false}
    timeline: {event: rush, at: 29..31}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {export: {background: [{from: 0s, to: 8s, rate: 0.5/s}, {from: 30s, to: 50s, rate: 20/s}]}}
requests: {export: {does: [call: app], timeout: 1s}}
services: {app: {threads: 2, does: [wait: 500ms]}}
