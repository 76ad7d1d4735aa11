# One of three PostgreSQL nodes with automatic failover. Copy this file to /etc/patroni/config.yml, readable only by postgres.
# Replace the addresses as in etcd.conf. The password and the major version of PostgreSQL must be the same on all nodes.

scope: daybook
name: "@SELF@"

etcd3:
  hosts: "@NODE1@:2379,@NODE2@:2379,@NODE3@:2379"

restapi:
  listen: "@SELF@:8008"
  connect_address: "@SELF@:8008"
  authentication: { username: patroni, password: "@PASSWORD@" }

bootstrap:
  initdb: [encoding: UTF8, locale: C.UTF-8, data-checksums]
  # After the first start, change these settings with: patronictl edit-config
  dcs:
    # A replica is promoted after the leader has been unreachable for this many seconds.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    # Each commit waits for one replica, and only that replica can be promoted.
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      parameters:
        # Each daybook-server process opens up to 37 connections.
        max_connections: 200

postgresql:
  listen: "@SELF@:5432"
  connect_address: "@SELF@:5432"
  bin_dir: /usr/lib/postgresql/@VERSION@/bin
  data_dir: /var/lib/postgresql/daybook
  pgpass: /var/lib/postgresql/daybook.pgpass
  authentication:
    superuser: { username: postgres, password: "@PASSWORD@" }
    replication: { username: replicator, password: "@PASSWORD@" }
  parameters:
    unix_socket_directories: /run/postgresql
  pg_hba:
    - local all all peer
    - host all all samenet scram-sha-256
    - host replication replicator samenet scram-sha-256
