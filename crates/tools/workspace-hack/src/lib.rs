//! Empty: only the dependencies of this package matter. Its `Cargo.toml` says why.
