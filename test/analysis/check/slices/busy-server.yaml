version: 1
name: busy-server
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 14/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 1, cores: 1, threads: 200, does: {page: [logic: {exponential: 50ms}]}}
budgets:
  - {id: p95, figure: latency, step: page, quantile: 95%, slices: {each: 10s}, max: 1s}
