# `rust-toolchain.toml` follows stable, so that a contributor needs no second compiler. The workflows use one version, so
# that a new lint or a larger module cannot block publishing. Raise it here, in a pull request that passes the release tier.
name: Rust
description: Installs the pinned compiler, and uses it for the rest of the job

runs:
  using: composite
  steps:
    - shell: bash
      env:
        VERSION: 1.95.0
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$VERSION" >>"$GITHUB_ENV"
