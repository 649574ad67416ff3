//! Gives the panels the colours of the stage. So a colour has the same meaning everywhere.

use recraft_scene::palette::{Ink, Theme, Tone, rgb};

/// A cluster's colour as a CSS value.
pub fn css(hue: u16, step: u8, tone: Tone, theme: Theme) -> String {
    rgb(Ink::cluster(hue, step, tone), theme).hex()
}
