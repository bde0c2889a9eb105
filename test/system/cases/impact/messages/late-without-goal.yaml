# An answer states a harm that no goal covers before its cause.
x-expect:
  - ask: why
    verdict: met
    harm: {kind: late, about: scans}
    causes: {keys: queues.scans.consumers}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 1min}
traffic: {upload: {background: [{from: 0s, to: 1min, rate: 8/s}]}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 4, serviceTime: 700ms}}
