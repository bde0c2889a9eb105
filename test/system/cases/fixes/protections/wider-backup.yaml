# A backup that is far too narrow gets enough bandwidth for a clear verdict, but not that of the main line.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {lines.backup.bandwidth: "*kbps"}, meets: giving}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
client: {retries: 0}
regions: [{id: north, users: 50%, campuses: [n1]}, {id: south, users: 50%, campuses: [s1]}]
lines:
  - {id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 4kbps, delay: 40ms}
routes:
  - {id: ns, between: [north, south], lines: [main, backup], hello: {every: 100ms, dead: 4}}
traffic:
  give: {background: [{rate: 10/s}]}
requests:
  give: {does: [call: gift]}
services:
  gift: {servers: 2, threads: 100, does: [logic: 5ms, call: account], calls: {account: {timeout: 1s}}}
  account: {servers: {north: 1}, threads: 50, does: [logic: 2ms]}
faults:
  - {kind: cutLine, line: main, at: 30s, for: 60s}
budgets:
  - {id: giving, figure: availability, min: 95%}
