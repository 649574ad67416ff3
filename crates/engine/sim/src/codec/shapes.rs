//! Macros that implement [`Codec`](super::Codec) for structs and enums.

/// The code of a struct: its fields, one after the other.
#[macro_export]
macro_rules! codec_of_record {
    ($type:ident { $($part:ident),* $(,)? }) => {
        impl $crate::codec::Codec for $type {
            fn write(&self, out: &mut Vec<u8>) {
                let Self { $($part),* } = self;
                $($crate::codec::Codec::write($part, out);)*
            }

            fn read(from: &mut $crate::codec::Reader<'_>) -> Result<Self, $crate::codec::Unreadable> {
                Ok(Self { $($part: $crate::codec::Codec::read(from)?),* })
            }
        }
    };
}

/// The code of an enum: the number of the variant, and its fields.
#[macro_export]
macro_rules! codec_of_choice {
    ($type:ident { $($number:literal => $kind:ident $({ $($part:ident),* })? $(($one:ident))?),* $(,)? }) => {
        impl $crate::codec::Codec for $type {
            fn write(&self, out: &mut Vec<u8>) {
                match self {
                    $(Self::$kind $({ $($part),* })? $(($one))? => {
                        $crate::codec::write_number($number, out);
                        $($($crate::codec::Codec::write($part, out);)*)?
                        $($crate::codec::Codec::write($one, out);)?
                    })*
                }
            }

            fn read(from: &mut $crate::codec::Reader<'_>) -> Result<Self, $crate::codec::Unreadable> {
                Ok(match from.number()? {
                    $($number => Self::$kind $({ $($part: $crate::codec::Codec::read(from)?),* })? $(({
                        let $one = $crate::codec::Codec::read(from)?;
                        $one
                    }))?,)*
                    other => return Err($crate::codec::Unreadable::Kind(other)),
                })
            }
        }
    };
}
