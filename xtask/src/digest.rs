//! Hashes of files, for names and attributes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

/// A short hash for a file name. When the file changes, its name changes, and caches load it again.
pub fn short(bytes: impl AsRef<[u8]>) -> String {
    Sha256::digest(bytes).iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}

/// A hash for content security policies and for requests.
pub fn sha256(bytes: impl AsRef<[u8]>) -> String {
    format!("sha256-{}", STANDARD.encode(Sha256::digest(bytes)))
}

#[cfg(test)]
mod tests {
    use super::{sha256, short};

    /// The example of FIPS 180. Browsers refuse a script whose hash is wrong.
    #[test]
    fn the_hash_is_sha_256() {
        assert_eq!(short("abc"), "ba7816bf8f01cfea");
        assert_eq!(sha256("abc"), "sha256-ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=");
    }
}
