# Calls of consumers that a partner rejects are in its series, and late messages are blamed on their retries.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: queueLag, text: "*wait for a retry"}
    result: {series: {parts: {partners: {post: {crowdedOutShare: 0.5..1}}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {mail: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {mail: {does: [publish: mails]}}
partners: {post: {serviceTime: 50ms, limit: 20/s, whenFull: refuse}}
queues: {mails: {consumers: {all: 12}, calls: post, retries: 3, retryPause: 3s}}
