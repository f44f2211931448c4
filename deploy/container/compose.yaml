# The demo, at http://localhost:8080: docker compose -f deploy/container/compose.yaml up
name: candour-demo

services:
  candour:
    build:
      context: ../..
      dockerfile: deploy/container/Dockerfile
    # The embedded database runs only on x86-64.
    platform: linux/amd64
    # Any visitor can sign in, so it is published to this computer alone.
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["data:/var/lib/candour"]
    stop_grace_period: 60s

volumes:
  data:
