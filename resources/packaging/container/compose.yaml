# daybook-server behind Caddy, which obtains and renews the certificate. See resources/docs/scaling.md.
name: daybook

services:
  server:
    build:
      context: ../../..
      dockerfile: resources/packaging/container/Containerfile
    environment:
      DAYBOOK_SERVER_PUBLIC_URL: "https://${DAYBOOK_HOST:?Write DAYBOOK_HOST=your.host.name to the file .env}"
      DAYBOOK_SERVER_QUOTA: "1GB"
      # Docker gives Caddy an address in one of these ranges. Both settings are safe only while this service publishes no port.
      DAYBOOK_SERVER_TRUSTED_PROXY: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"
      DAYBOOK_SERVER_ALLOW_PLAIN_HTTP: "true"
    volumes:
      - data:/data
    cap_drop: [ALL]
    restart: unless-stopped
    stop_grace_period: 50s # A shutdown takes up to 45 seconds.

  caddy:
    image: caddy:2
    environment:
      DAYBOOK_HOST: "${DAYBOOK_HOST}"
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    restart: unless-stopped

volumes:
  data:
  certificates:
