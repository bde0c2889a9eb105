version: 1
name: bad-queue
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 1/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 1, threads: 20, does: {page: [logic: 2ms, publish: jobs]}}
queues:
  jobs: {consumers: 1, failure: 0%, serviceTime: {lognormal: {median: 30ms, p99: 3s}}}
budgets:
  - {id: age, figure: queueAge, slices: {each: 10s}, max: 4s}
  - {id: unsliced, figure: queueAge, max: 4s}
