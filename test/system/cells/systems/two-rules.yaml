version: 1
name: Two rules, and only the second watches errors
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {page: {background: [{rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 50, does: [logic: 5ms, {part: tips, does: [logic: 5ms]}, {part: reviews, does: [call: reviews]}], calls: {reviews: {timeout: 200ms}}}
  reviews: {servers: 2, threads: 50, does: [logic: 5ms]}
ladder:
  window: 5s
  dwell: 60s
  rungs:
    - {name: tips, gives: web/tips, "on": 70%, "off": 40%}
    - {name: reviews, gives: web/reviews, "on": 90%, "off": 60%, also: [{trigger: failures, "on": 20%, "off": 5%}]}
faults: [{kind: grayService, service: reviews, failures: 100%, at: 20s}]
budgets: [{id: up, figure: availability, when: {from: 25s, to: 60s}, min: 99%}]
