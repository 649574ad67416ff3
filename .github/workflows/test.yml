# Runs the tests on each push and for each pull request. On main or master, the workflow Publish calls this one before it publishes.
#
# Runners are named by version, because the tests use their browsers and packages. Ubuntu 24.04 comes with Chromium, its driver, Firefox,
# Go and Java, and its packages have Hugo 0.123 and etcd 3.4. The timeouts allow for the slower runners of a private repository.
name: Test

on:
  push:
    branches-ignore: [main, master]
  pull_request:
  workflow_call:
    inputs:
      release:
        description: Also run the tests for a release
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.parts }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        parts:
          - format scripts clippy tidy words native slow schemas programs stories
          - comparisons crate writers size e2e
          - e2e --browser firefox
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
        with:
          cache-key: ${{ matrix.parts }}
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-nextest
      # Each part runs alone on your machine, too: `cargo xtask test PART`.
      - run: cargo xtask test ${{ matrix.parts }}

  soak:
    name: ${{ matrix.tests }}
    if: inputs.release
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        tests:
          - soak
          - soak e2e --browser firefox
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
        with:
          cache-key: ${{ matrix.tests }}
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-nextest
      # With the usual seeds, so that a publication does not depend on luck.
      - run: cargo xtask test ${{ matrix.tests }}

  sites:
    name: the lab in the sites of other generators
    if: inputs.release
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - run: sudo apt-get update && sudo apt-get install --yes hugo
      - run: cargo xtask test sites

  etcd:
    name: the logs of a real etcd
    if: inputs.release
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - run: sudo apt-get update && sudo apt-get install --yes etcd-server
      - run: cargo xtask test etcd

  trunk:
    name: the page that Trunk builds
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - uses: taiki-e/install-action@v2
        with:
          tool: trunk@0.22.1
      - run: cargo xtask test trunk

  # The image has ShellCheck, too. `cargo xtask test workflows` runs the same versions on your machine.
  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: docker://rhysd/actionlint:1.7.12

  other-systems:
    name: page and native tests on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        system: [macos-26, windows-2025]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - run: cargo xtask build
      - run: cargo xtask test tidy native slow
