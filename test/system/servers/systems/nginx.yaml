# nginx with proxy_read_timeout 1s, in front of servers that respond after 20 ms.
version: 1
name: nginx
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic: {page: {background: [{rate: 60/s}]}}
requests: {page: {does: [call: nginx]}}
services:
  nginx: {threads: none, cores: 1, does: [call: app], calls: {app: {timeout: 1s}}}
  app: {servers: 3, threads: 100, does: [wait: 20ms], health: {passive: {rule: nginx}}}
budgets: [{id: up, figure: availability, min: 95%}]
