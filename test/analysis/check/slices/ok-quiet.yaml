version: 1
name: ok-quiet
defaults: neutral
run: {to: 5min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 1/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 3, cores: 4, threads: 50, does: {page: [logic: {exponential: 50ms}]}}
faults:
  - {kind: grayService, service: web, failures: 2%, at: 0s}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 80%}
  - {id: p95, figure: latency, step: page, quantile: 95%, slices: {each: 10s}, max: 550ms}
  - {id: mean, figure: meanLatency, step: page, slices: {each: 10s}, max: 170ms}
  - {id: rate, figure: goodput, steps: [page], slices: {each: 10s}, min: 0.6/s}
