# A file without goals is not told that no goal was missed after its messages were lost.
x-expect:
  - ask: why
    verdict: met
    harm: {kind: missing}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 1min}
traffic: {upload: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {upload: {does: [logic: 5ms, publish: scans]}}
queues: {scans: {consumers: 1, serviceTime: 100ms, depthMax: 100, whenFull: dropOldest}}
