name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    # It takes up to an hour on two cores.
    timeout-minutes: 120
    container:
      # The lab needs Debian and root.
      image: node:26-bookworm
      # The lab creates namespaces, mounts and cgroups, and its hosts leave processes that PID 1 must reap.
      options: --privileged --cgroupns=host --init --shm-size=1g
      # The container's own files are an overlay, and the kernel stacks only two of those.
      volumes:
        - /tmp
        - /var/cache/umpire-lab-roots
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases from their commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the files to root, or git refuses them
        run: chown -R root:root . "$HOME"
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results

  simulation-and-mutations:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Give the files to root, or git refuses them
        run: chown -R root:root . "$HOME"
      - run: npm ci --no-audit --no-fund
      - name: Play the stored plans and a hundred seeds, and try the stored mutations
        run: npm run test:all -- --load 100 simulation mutations/quick
