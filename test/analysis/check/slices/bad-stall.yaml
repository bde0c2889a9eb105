version: 1
name: bad-stall
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 5/s}]}
  export: {background: [{rate: 0.3/min}]}
requests:
  page: {does: [call: web/page]}
  export: {does: [call: web/export], core: false}
services:
  web: {servers: 1, cores: 1, threads: 1, queue: 500, does: {page: [logic: 2ms], export: [logic: 3s]}}
budgets:
  - {id: p95, figure: latency, step: page, quantile: 95%, slices: {each: 10s}, max: 2s}
  - {id: mean, figure: meanLatency, step: page, slices: {each: 10s}, max: 300ms}
