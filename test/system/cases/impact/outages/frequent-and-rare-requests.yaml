# The short outage of a frequent kind of requests is told beside the long one of a rare kind.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages:
      - {about: label}
      - {from: 49..51, about: track}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {label: {background: [{from: 0s, to: 60s, rate: 10/s}]}, track: {background: [{from: 0s, to: 60s, rate: 80/s}]}}
requests: {label: {does: [call: post]}, track: {does: [call: maps]}}
partners: {post: {serviceTime: 20ms}, maps: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: post, failures: 100%, at: 5s, for: 30s}
  - {kind: grayPartner, partner: maps, failures: 100%, at: 50s, for: 2s}
