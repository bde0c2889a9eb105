version: 1
name: ok-scaled
defaults: neutral
run: {to: 2min, scale: 1/20}
client: {retries: 0}
traffic:
  page: {background: [{rate: 400/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 200, cores: 4, threads: 50, does: {page: [logic: {exponential: 50ms}, publish: jobs]}}
queues:
  jobs: {consumers: 64, serviceTime: 50ms, failure: 0%}
faults:
  - {kind: grayService, service: web, failures: 1%, at: 0s}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 97%}
  - {id: p95, figure: latency, step: page, quantile: 95%, slices: {each: 10s}, max: 300ms}
  - {id: rate, figure: goodput, steps: [page], slices: {each: 10s}, min: 360/s}
  - {id: age, figure: queueAge, slices: {each: 10s}, max: 2s}
