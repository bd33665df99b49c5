# Build from the project's root: docker build --file docker/Dockerfile --tag umpire .
FROM node:26-bookworm-slim AS build
WORKDIR /build
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts
COPY LICENSE README.md CHANGELOG.md nest-cli.json tsconfig.json tsconfig.build.json rolldown.config.ts ./
COPY client client
COPY web web
COPY docs docs
COPY migrations migrations
COPY scripts scripts
COPY src src
# Copied files keep the modes of the clone. They belong to root, and the service must read them whatever the umask was.
RUN npm run build && node dist/scripts/copy-release.js . release && chmod -R u=rwX,go=rX release

FROM node:26-bookworm-slim
ENV NODE_ENV=production UMPIRE_DATA=/data UMPIRE_BACKUP_DIR=/data/backups UMPIRE_LISTEN=0.0.0.0:8750
# For the umpire command. Its sign-in outlives the container.
ENV UMPIRE_IN_CONTAINER=yes XDG_CONFIG_HOME=/data/config
WORKDIR /umpire
# pkcs11-tool reaches the token of UMPIRE_PKCS11_MODULE; the vendor's module itself is mounted. ssh-keygen verifies permits,
# and the command adds Umpire's key to hosts with ssh.
RUN apt-get update && apt-get install -y --no-install-recommends opensc openssh-client && rm -rf /var/lib/apt/lists/*
COPY --from=build /build/release ./
RUN ln -s /umpire/dist/umpire.cjs /usr/local/bin/umpire
RUN install -d -o node -g node -m 0700 /data
USER node
VOLUME /data
EXPOSE 8750
HEALTHCHECK --interval=15s --timeout=5s --start-period=20s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:8750/readyz').then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"]
# As PID 1, Node receives SIGTERM directly and stops jobs between steps.
STOPSIGNAL SIGTERM
CMD ["node", "dist/src/main.js"]
