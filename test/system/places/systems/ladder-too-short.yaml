# Expected: fail; at most 80 %: without the audit row, 100 commits a second are left for 80
version: 1
name: ladder too short
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {commits: 80/s}}
network: {callTimeout: 1s}
ladder: {window: 5s, rungs: [{name: no audit, gives: audit, "on": 85%, "off": 25%}]}
traffic: {vote: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {vote: {does: [logic: 2ms, write: 1, {part: audit, does: [write: 1]}]}}
budgets: [{id: up, figure: availability, when: {from: 30s, to: 2min}, min: 99%}]
