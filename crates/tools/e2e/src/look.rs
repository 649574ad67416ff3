//! The conditions of a test: the size of the window, light or dark colours, and animation.

/// The inner size of a window, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// Its name in file names.
    pub name: &'static str,
    pub width: u32,
    pub height: u32,
}

impl Size {
    pub const DESKTOP: Self = Self { name: "desktop", width: 1440, height: 900 };
    pub const TABLET: Self = Self { name: "tablet", width: 820, height: 1180 };
    pub const PHONE: Self = Self { name: "phone", width: 390, height: 844 };
    pub const ALL: [Self; 3] = [Self::DESKTOP, Self::TABLET, Self::PHONE];
}

/// The colours that the user's system prefers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    Light,
    Dark,
}

impl Scheme {
    pub const ALL: [Self; 2] = [Self::Light, Self::Dark];

    /// Its name in file names and in CSS.
    pub fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

/// The conditions of a test. The scheme and the animation are fixed for a session, but the size can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    pub size: Size,
    pub scheme: Scheme,
    /// Whether the user has asked for less animation.
    pub reduced_motion: bool,
}

impl Default for Look {
    fn default() -> Self {
        Self { size: Size::DESKTOP, scheme: Scheme::Light, reduced_motion: false }
    }
}
