# Messages that were given up are said to be dead letters.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm: {kind: missing, text: "*dead*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {post: {background: [{from: 0s, to: 1min, rate: 15/s}]}}
requests: {post: {does: [publish: mails]}}
partners: {smtp: {serviceTime: 10ms}}
queues: {mails: {consumers: 20, calls: smtp, retries: 0}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 20s, for: 20s}]
