//! Macros that implement [`Codec`](super::Code) for structs and enums.

/// The code of a struct: its fields, one after the other.
#[macro_export]
macro_rules! codec_of_record {
    ($type:ident { $($part:ident),* $(,)? }) => {
        impl $crate::code::Codec for $type {
            fn write(&self, out: &mut Vec<u8>) {
                let Self { $($part),* } = self;
                $($crate::code::Codec::write($part, out);)*
            }

            fn read(from: &mut $crate::code::Reader<'_>) -> Result<Self, $crate::code::Unreadable> {
                Ok(Self { $($part: $crate::code::Codec::read(from)?),* })
            }
        }
    };
}

/// The code of an enum: the number of the variant, and its fields.
#[macro_export]
macro_rules! codec_of_choice {
    ($type:ident { $($number:literal => $kind:ident $({ $($part:ident),* })? $(($one:ident))?),* $(,)? }) => {
        impl $crate::code::Codec for $type {
            fn write(&self, out: &mut Vec<u8>) {
                match self {
                    $(Self::$kind $({ $($part),* })? $(($one))? => {
                        $crate::code::write_number($number, out);
                        $($($crate::code::Codec::write($part, out);)*)?
                        $($crate::code::Codec::write($one, out);)?
                    })*
                }
            }

            fn read(from: &mut $crate::code::Reader<'_>) -> Result<Self, $crate::code::Unreadable> {
                Ok(match from.number()? {
                    $($number => Self::$kind $({ $($part: $crate::code::Codec::read(from)?),* })? $(({
                        let $one = $crate::code::Codec::read(from)?;
                        $one
                    }))?,)*
                    other => return Err($crate::code::Unreadable::Kind(other)),
                })
            }
        }
    };
}
