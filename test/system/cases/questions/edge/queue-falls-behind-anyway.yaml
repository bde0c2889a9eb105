# A queue that falls behind without the fault is no failure to recover, and has a cause.
x-expect:
  - ask: edge
    findings:
      only: {kind: overload, text: "*queue thumbs*"}
  - ask: why
    verdict: missed
    notes: {code: unsettled}
    causes:
      only: {keys: queues.thumbs.consumers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, drain: 10s}
traffic: {upload: {background: [{from: 0s, to: 5min, rate: 10/s}]}}
requests: {upload: {does: [call: app]}}
services: {app: {threads: 30, does: [call: icons, publish: thumbs], calls: {icons: {timeout: 300ms, whenFailed: goOn}}}}
partners: {icons: {serviceTime: 3ms}}
queues: {thumbs: {consumers: 4, serviceTime: {exponential: 450ms}}}
faults: [{kind: grayPartner, partner: icons, failures: 100%, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.9%}, {id: soon, figure: queueAge, queue: thumbs, max: 90s}]
