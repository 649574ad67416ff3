//! Keys: short numbers that identify messages in the compiled program and in tables.
//!
//! The hash is FNV-1a with as few bits as possible. Keys do not compress well, and the page must stay small.

/// The number of bits in a key. With 2000 messages, the chance that two of them have the same key is 1 in 8.
/// `cargo xtask test words` finds such messages. Then change the words of one of them.
pub(crate) const BITS: u32 = 24;

const BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const PRIME: u64 = 0x0100_0000_01b3;
/// Separates a context from its text, as in the files of gettext.
const CONTEXT_ENDS: u8 = 4;

#[must_use]
pub const fn key(text: &str) -> u32 {
    folded(hash(BASIS, text.as_bytes()))
}

#[must_use]
pub const fn key_with_context(context: &str, text: &str) -> u32 {
    folded(hash(hash(hash(BASIS, context.as_bytes()), &[CONTEXT_ENDS]), text.as_bytes()))
}

const fn folded(hash: u64) -> u32 {
    ((hash ^ (hash >> BITS) ^ (hash >> (2 * BITS))) & ((1 << BITS) - 1)) as u32
}

const fn hash(from: u64, bytes: &[u8]) -> u64 {
    let mut hash = from;
    let mut at = 0;
    while at < bytes.len() {
        hash = (hash ^ bytes[at] as u64).wrapping_mul(PRIME);
        at += 1;
    }
    hash
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_function_is_fnv_1a() {
        assert_eq!(hash(BASIS, b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(hash(BASIS, b"foobar"), 0x8594_4171_f739_67e8);
    }

    #[test]
    fn keys_fit_their_size_and_depend_on_the_context() {
        for text in ["", "Split", "Start the clock", "époque"] {
            assert!(key(text) < 1 << BITS);
            assert_ne!(key(text), key_with_context("button", text));
        }
    }
}
