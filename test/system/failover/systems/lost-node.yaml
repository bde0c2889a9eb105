# Probes are lost with their node, so Kubernetes needs 40 to 55 s to take its pods out.
version: 1
name: Quick readiness probes, and a lost zone
defaults: neutral
run: {from: 2026-03-02 09:00, to: 100s}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic:
  page: {background: [{rate: 20/s}]}
requests:
  page: {does: [call: web], retries: 0, timeout: 3s}
services:
  web:
    servers: 6
    threads: 50
    health: {every: 2s, timeout: 1s, failures: 2, whenMore: askNone, nodeMonitorGracePeriod: 50s}
    does: [logic: 5ms]
faults:
  - {kind: loseIdc, idc: c, at: 20s}
budgets:
  - {id: back, figure: recovery, fault: loseIdc, max: 15s}
