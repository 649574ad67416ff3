//! Cargo looks at the dependencies for builds only if there is a build script.

fn main() {}
