# One node with MySQL and nginx, and an external OIDC provider. docs/packaging.md lists the files to create first.
name: candour

x-candour: &candour
  build:
    context: ../..
    dockerfile: deploy/container/Dockerfile
  image: candour
  env_file: [candour.env]
  read_only: true
  tmpfs: ["/tmp:mode=1777,exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["data:/var/lib/candour"]

x-settings: &settings
  CANDOUR_DB_URL: jdbc:mysql://database:3306/candour?sslMode=REQUIRED
  CANDOUR_DB_USER: candour_app
  CANDOUR_DB_PASSWORD_FILE: /run/secrets/db-password
  CANDOUR_SIGN_IN_SECRET_FILE: /run/secrets/sign-in-secret

services:
  database:
    image: mysql:8.4
    command: ["--log-bin-trust-function-creators=1", "--innodb-buffer-pool-size=2G"]
    environment:
      MYSQL_ROOT_PASSWORD_FILE: /run/secrets/db-root-password
    secrets: [db-root-password]
    volumes: ["database:/var/lib/mysql"]
    healthcheck:
      test: ["CMD", "mysqladmin", "ping", "--host=127.0.0.1", "--silent"]
      interval: 5s
      retries: 60
    restart: unless-stopped

  database-users:
    image: mysql:8.4
    entrypoint: ["sh", "/create-users"]
    secrets: [db-root-password, db-owner-password, db-password]
    volumes: ["./create-users:/create-users:ro"]
    depends_on:
      database: { condition: service_healthy }

  # Only this service has the owner's password. It also takes backups.
  migrate:
    <<: *candour
    command: [migrate]
    environment:
      <<: *settings
      CANDOUR_DB_OWNER_USER: candour_owner
      CANDOUR_DB_OWNER_PASSWORD_FILE: /run/secrets/db-owner-password
    secrets: [db-owner-password, db-password, sign-in-secret]
    depends_on:
      database-users: { condition: service_completed_successfully }

  candour:
    <<: *candour
    environment:
      <<: *settings
      CANDOUR_ADDRESS: 127.0.0.1
      CANDOUR_METRICS_ADDRESS: 0.0.0.0
    secrets: [db-password, sign-in-secret]
    # These are the proxy's ports, since it shares this network.
    ports: ["80:80", "443:443"]
    mem_limit: 4g
    stop_grace_period: 60s
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && head -n 1 <&3 | grep -q ' 200'"]
      interval: 15s
      start_period: 3m
    depends_on:
      migrate: { condition: service_completed_successfully }
    restart: unless-stopped

  proxy:
    image: nginx:stable
    network_mode: service:candour
    volumes:
      - ../nginx/candour.conf:/etc/nginx/conf.d/default.conf:ro
      - ./tls:/etc/candour/tls:ro
    restart: unless-stopped

secrets:
  db-root-password: { file: secrets/db-root-password }
  db-owner-password: { file: secrets/db-owner-password }
  db-password: { file: secrets/db-password }
  sign-in-secret: { file: secrets/sign-in-secret }

volumes:
  data:
  database:
