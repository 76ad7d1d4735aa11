# daybook-server on a home network. See resources/docs/server.md.
name: daybook

services:
  server:
    build:
      context: ../../..
      dockerfile: resources/packaging/container/Containerfile
    environment:
      DAYBOOK_SERVER_HOME: "true"
      # Only if phones connect through a proxy on this machine:
      #DAYBOOK_SERVER_PUBLIC_URL: "https://daybook.example.org"
      #DAYBOOK_SERVER_TRUSTED_PROXY: "127.0.0.1"
    network_mode: host # The links must contain the address of this machine, not that of the container.
    volumes:
      - data:/data
    cap_drop: [ALL]
    restart: unless-stopped
    stop_grace_period: 50s # A shutdown takes up to 45 seconds.

volumes:
  data:
