# Runs all tests at their full size every night, with random runs that no test has played before.
name: Nightly

on:
  schedule:
    # GitHub can delay or drop runs at the start of an hour.
    - cron: "23 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of the random runs, to repeat a failure. Leave it empty for a new one
        type: string

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      SOAK_SEED: ${{ inputs.seed || github.run_id }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
        with:
          # Most users have the latest Rust, and a failure here does not stop publishing.
          version: stable
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-nextest
      - run: cargo xtask test soak
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs and pictures of seed ${{ env.SOAK_SEED }}
          path: |
            target/test/*.log
            target/e2e/*.png
