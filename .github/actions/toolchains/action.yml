name: Set up Rust and Node.js
description: Installs both for the rest of the job, and restores the compiled dependencies

inputs:
  version:
    # A fixed version, because warnings are errors here, and a new release of Rust often brings new ones.
    description: Rust's toolchain. The default is the latest patch of the oldest version that Cargo.toml allows
    default: 1.100.1
  cache-key:
    description: Separates the caches of the jobs in a matrix
    default: ""

runs:
  using: composite
  steps:
    # RUSTUP_TOOLCHAIN overrides all of rust-toolchain.toml, including its components and its target.
    - name: Install Rust
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$VERSION" >> "$GITHUB_ENV"
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.cache-key }}
    # The build of the page and many tests run tools from npm, and the runners come with an older Node.js.
    - uses: actions/setup-node@v7
      with:
        node-version: 26
