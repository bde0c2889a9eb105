version: 1
name: nginx and a machine without power
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {page: {background: [{rate: 30/s}]}}
requests: {page: {does: [call: nginx]}}
services:
  nginx: {threads: none, cores: 1, does: [call: app], calls: {app: {timeout: 2s, retries: 2}}}
  app: {servers: 3, threads: 50, does: [wait: 20ms], health: {passive: {rule: nginx}}}
faults: [{kind: grayService, service: app, servers: 1, silent: 100%, at: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]
