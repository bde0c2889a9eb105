# A timeout that is shorter than usual answers is lengthened, although retries keep the called service busy.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.portal.calls.slips.timeout: 8s}, meets: slips, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {slip: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {slip: {does: [call: portal]}}
services:
  portal: {threads: 100, does: [call: slips], calls: {slips: {timeout: 900ms, retries: 2}}}
  slips: {threads: 30, cores: 16, does: [logic: 1s]}
budgets: [{id: slips, figure: availability, min: 99%}]
