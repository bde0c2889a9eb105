# Expected: no pass. With W = 1 a lost leader takes its newest writes with it, unless it is lucky.
version: 1
name: leader acknowledges alone
defaults: neutral
run: {from: 2027-03-01 10:00, to: 1min}

client: {retries: 0}
traffic: {save: {background: [{rate: 10/s}]}}
requests: {save: {does: [write: 1], timeout: 3s}}
sets: {count: 1, storage: {replicas: 3, write: 1, commits: 1k/s}}
budgets:
  - {id: up, figure: availability, min: 95%}
failures: {survive: [leader], within: 20s}
