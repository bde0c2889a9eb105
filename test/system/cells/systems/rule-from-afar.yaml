version: 1
name: A rule in a region without the watched service
defaults: neutral
run: {to: 40s}
client: {retries: 0}
regions: [{id: us, users: 10%, campuses: [us-a]}, {id: eu, users: 70%, campuses: [eu-a]}, {id: asia, users: 20%, campuses: [asia-a]}]
lines:
  - {id: us-eu, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}
  - {id: us-asia, between: [us, asia], bandwidth: 1Gbps, delay: 50ms}
  - {id: eu-asia, between: [eu, asia], bandwidth: 1Gbps, delay: 90ms}
traffic: {page: {background: [{rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 6, threads: 50, does: [call: catalogue, {part: tips, does: [logic: 1ms]}]}
  catalogue: {servers: {us: 4, eu: 1}, threads: 1, does: [logic: 12ms]}
ladder: {window: 5s, rungs: [{name: tips, gives: web/tips, watches: catalogue, "on": 70%, "off": 40%}]}
budgets: [{id: complete, figure: availability, answers: full, regions: [asia], when: {from: 15s, to: 40s}, min: 99%}]
