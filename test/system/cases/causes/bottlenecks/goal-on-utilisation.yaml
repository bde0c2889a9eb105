# A cause that is told by slow answers names the missed goal on utilisation.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: services.app.servers, meets: cpu}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {view: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {view: {does: [call: app]}}
services: {app: {servers: 2, threads: 20, cores: 1, does: [logic: {exponential: 52ms}, read: 1]}}
budgets:
  - {id: cpu, figure: utilisation, of: services, max: 80%}
  - {id: p95, figure: latency, step: view, quantile: p95, max: 800ms}
