//! Defines the meaning of each colour.
//!
//! Marks never name a colour. They name an [`Ink`], such as "the fill for the third shade of a cluster". Only
//! [`rgb`] knows the colour of each ink in each theme. Inks are small and can be keys of a table. So a
//! renderer can store a text for each ink.
//!
//! - **The colour shows the cluster**, and its shade shows the term ([`step_of_term`]). There are five
//!   shades. The first three terms, and any two neighbouring terms, differ by at least two shades, so you can
//!   see which entries are old, and if a node is behind.
//! - Each theme also exists with high contrast. Its texts have a contrast of 7 to 1 instead of 4.5, and its
//!   marks 4.5 instead of 3.
//! - Grey means down, unknown or without a quorum. Orange marks the selection, and the items that a caption
//!   is about. Yellow means that clients wait. Red is for what is broken: a rule, or the network.

use recraft_protocol::types::Term;

use crate::color::{Rgb, oklch};
use crate::lanes::Shade;

/// Light or dark, with normal or high contrast.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Theme {
    /// Dark marks on a light stage.
    #[default]
    Light,
    /// Light marks on a dark stage.
    Dark,
    /// Darker marks on a white stage.
    LightContrast,
    /// Brighter marks on a black stage.
    DarkContrast,
}

impl Theme {
    /// The theme for these two settings of the reader.
    #[must_use]
    pub const fn of(dark: bool, contrast: bool) -> Self {
        match (dark, contrast) {
            (false, false) => Self::Light,
            (true, false) => Self::Dark,
            (false, true) => Self::LightContrast,
            (true, true) => Self::DarkContrast,
        }
    }
}

/// The purpose of a cluster's colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tone {
    /// Filled nodes and log cells. They show the term.
    Solid,
    /// Outlines, rings and symbols. They show the term a little.
    Line,
    /// The background of a hull.
    Tint,
    /// Text in the cluster's colour.
    Word,
}

/// A colour, named by its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Ink {
    /// The colour of a cluster, in the shade of a term.
    Cluster {
        /// The hue in OKLCH, in whole degrees.
        hue: u16,
        /// The shade, from 0 to 4: see [`step_of_term`].
        step: u8,
        tone: Tone,
    },
    /// The background of the stage.
    Stage,
    /// Texts and symbols on the stage.
    Text,
    /// Less important texts.
    Muted,
    /// Lines that are hard to see on purpose, such as guides.
    Faint,
    /// Text on a filled node, and the background of nodes and cells that are not filled.
    OnSolid,
    /// The remaining part of an election timer.
    Timer,
    /// The background of nodes without a quorum.
    Idle,
    /// Nodes that are down, and unknown facts.
    Down,
    /// The selection, and the node that the reader is.
    Accent,
    /// The word beside the node that the reader is.
    You,
    /// A violated safety property, or a cut network.
    Alarm,
    /// The background of a text that says that clients wait.
    Patience,
    /// The line around such a text.
    PatienceLine,
    /// A text that says that votes are missing.
    PatienceWord,
    /// A region of a fault map.
    Region(Shade),
    /// A value that is the name of a colour.
    Value(Colour),
}

/// The values that are colours. Light and dark ones alternate, so red and green also differ without hue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Colour {
    Red,
    Green,
    Blue,
    Yellow,
    Purple,
    Orange,
    White,
    Black,
}

impl Colour {
    /// The colour with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Some(match name {
            "red" => Self::Red,
            "green" => Self::Green,
            "blue" => Self::Blue,
            "yellow" => Self::Yellow,
            "purple" => Self::Purple,
            "orange" => Self::Orange,
            "white" => Self::White,
            "black" => Self::Black,
            _ => return None,
        })
    }

    /// The lightness, chroma and hue in OKLCH. Dark colours are a little lighter on a dark stage.
    fn oklch(self, theme: Theme) -> Rgb {
        let (lightness, chroma, hue) = match self {
            Self::Red => (0.53, 0.2, 26.0),
            Self::Green => (0.79, 0.19, 138.0),
            Self::Blue => (0.5, 0.17, 262.0),
            Self::Yellow => (0.89, 0.17, 98.0),
            Self::Purple => (0.42, 0.15, 310.0),
            Self::Orange => (0.74, 0.16, 58.0),
            Self::White => (1.0, 0.0, 0.0),
            Self::Black => (0.22, 0.01, 265.0),
        };
        let is_dark = matches!(theme, Theme::Dark | Theme::DarkContrast);
        oklch(if is_dark && lightness < 0.6 { lightness + 0.07 } else { lightness }, chroma, hue)
    }
}

impl Ink {
    #[must_use]
    pub const fn cluster(hue: u16, step: u8, tone: Tone) -> Self {
        Self::Cluster { hue, step, tone }
    }
}

/// The number of shades before they repeat.
pub const STEPS: u8 = 5;

/// The shade of a term. Two neighbouring terms differ by at least two shades, and so do the first three, because
/// most runs have no more.
#[must_use]
pub const fn step_of_term(term: Term) -> u8 {
    const ORDER: [u8; STEPS as usize] = [3, 0, 2, 4, 1];
    ORDER[(term % STEPS as Term) as usize]
}

/// The colour of an ink in a theme. The table has its lightness, chroma and hue in OKLCH for each theme, in
/// the order of [`Theme`].
#[must_use]
pub fn rgb(ink: Ink, theme: Theme) -> Rgb {
    let colours = match ink {
        Ink::Cluster { hue, step, tone } => return cluster(hue, step, tone, theme),
        Ink::Value(value) => return value.oklch(theme),
        Ink::Region(shade) => return region(shade, theme),
        Ink::Stage => [(0.985, 0.003, 260.0), (0.175, 0.014, 265.0), (1.0, 0.0, 0.0), (0.0, 0.0, 0.0)],
        Ink::Text => [(0.24, 0.02, 265.0), (0.95, 0.006, 265.0), (0.1, 0.01, 265.0), (1.0, 0.0, 0.0)],
        Ink::Muted => {
            [(0.45, 0.018, 265.0), (0.76, 0.014, 265.0), (0.33, 0.015, 265.0), (0.87, 0.012, 265.0)]
        }
        Ink::Faint => [(0.85, 0.008, 265.0), (0.34, 0.014, 265.0), (0.6, 0.008, 265.0), (0.56, 0.012, 265.0)],
        Ink::OnSolid => [(1.0, 0.0, 0.0), (0.16, 0.02, 265.0), (1.0, 0.0, 0.0), (0.0, 0.0, 0.0)],
        Ink::Timer => [(0.62, 0.026, 258.0), (0.68, 0.02, 258.0), (0.42, 0.03, 258.0), (0.8, 0.02, 258.0)],
        Ink::Idle => [(0.91, 0.004, 265.0), (0.28, 0.004, 265.0), (0.9, 0.0, 265.0), (0.25, 0.0, 265.0)],
        Ink::Down => [(0.56, 0.006, 265.0), (0.60, 0.006, 265.0), (0.46, 0.006, 265.0), (0.74, 0.006, 265.0)],
        Ink::Accent => [(0.66, 0.17, 58.0), (0.82, 0.16, 76.0), (0.52, 0.15, 50.0), (0.87, 0.17, 86.0)],
        Ink::You => [(0.48, 0.14, 52.0), (0.82, 0.16, 76.0), (0.41, 0.12, 50.0), (0.87, 0.17, 86.0)],
        Ink::Patience => [(0.96, 0.045, 85.0), (0.3, 0.05, 85.0), (0.97, 0.04, 85.0), (0.2, 0.05, 85.0)],
        Ink::PatienceLine => [(0.6, 0.12, 75.0), (0.75, 0.12, 80.0), (0.45, 0.1, 70.0), (0.85, 0.12, 85.0)],
        Ink::PatienceWord => [(0.46, 0.1, 75.0), (0.86, 0.11, 85.0), (0.36, 0.08, 70.0), (0.92, 0.1, 90.0)],
        Ink::Alarm => [(0.55, 0.22, 27.0), (0.68, 0.21, 25.0), (0.45, 0.19, 27.0), (0.74, 0.19, 22.0)],
    };
    let (lightness, chroma, hue) = colours[theme as usize];
    oklch(lightness, chroma, hue)
}

/// The two worst shades are solid. The others are tints, on which ordinary text can be read.
fn region(shade: Shade, theme: Theme) -> Rgb {
    let tint = |chroma, hue| oklch([0.86, 0.4, 0.86, 0.36][theme as usize], chroma, hue);
    match shade {
        Shade::Blank => rgb(Ink::Stage, theme),
        Shade::Delay(0) => rgb(Ink::Idle, theme),
        Shade::Delay(grade) => {
            // The first lightness, and the difference to the next grade.
            let (first, more) = [(0.89, -0.095), (0.33, 0.085), (0.9, -0.08), (0.29, 0.075)][theme as usize];
            let steps = f64::from(grade.min(3) - 1);
            oklch(first + more * steps, 0.055 + 0.035 * steps, 240.0)
        }
        Shade::Yellow => tint(0.14, 90.0),
        Shade::Lilac => tint(0.09, 315.0),
        Shade::Purple => cluster(310, 2, Tone::Solid, theme),
        Shade::Red => rgb(Ink::Alarm, theme),
    }
}

/// The colour of a cluster. For each theme, the table has three numbers: the lightness of the first shade,
/// the difference to the next shade, and the chroma.
fn cluster(hue: u16, step: u8, tone: Tone, theme: Theme) -> Rgb {
    let shades = match tone {
        Tone::Solid => [(0.55, -0.065, 0.15), (0.62, 0.07, 0.145), (0.44, -0.055, 0.15), (0.7, 0.06, 0.15)],
        Tone::Line => [(0.46, 0.02, 0.15), (0.72, 0.025, 0.135), (0.36, 0.02, 0.15), (0.8, 0.025, 0.135)],
        Tone::Tint => [(0.905, 0.0, 0.042), (0.245, 0.0, 0.042), (0.965, 0.0, 0.025), (0.19, 0.0, 0.045)],
        Tone::Word => [(0.40, 0.0, 0.13), (0.84, 0.0, 0.10), (0.32, 0.0, 0.13), (0.9, 0.0, 0.08)],
    };
    let (first, more, chroma) = shades[theme as usize];
    oklch(first + more * f64::from(step.min(STEPS - 1)), chroma, f64::from(hue))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each theme, with the required contrast of its texts and of its marks.
    const THEMES: [(Theme, f64, f64); 4] = [
        (Theme::Light, 4.5, 3.0),
        (Theme::Dark, 4.5, 3.0),
        (Theme::LightContrast, 7.0, 4.5),
        (Theme::DarkContrast, 7.0, 4.5),
    ];

    fn every_cluster_ink(tone: Tone) -> impl Iterator<Item = Ink> {
        (0..360).step_by(10).flat_map(move |hue| (0..STEPS).map(move |step| Ink::cluster(hue, step, tone)))
    }

    #[test]
    fn names_on_every_disc_can_be_read() {
        for (theme, min_contrast, _) in THEMES {
            for ink in every_cluster_ink(Tone::Solid) {
                let contrast = rgb(ink, theme).contrast(rgb(Ink::OnSolid, theme));
                assert!(contrast >= min_contrast, "{ink:?} {theme:?}: {contrast:.2}");
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn words_on_stage_and_hulls_can_be_read() {
        for (theme, min_contrast, _) in THEMES {
            let backgrounds: Vec<Ink> = every_cluster_ink(Tone::Tint).chain([Ink::Stage]).collect();
            let words: Vec<Ink> = every_cluster_ink(Tone::Word)
                .chain([Ink::Text, Ink::Muted, Ink::PatienceWord, Ink::You])
                .collect();
            for &background in &backgrounds {
                for &word in &words {
                    let contrast = rgb(word, theme).contrast(rgb(background, theme));
                    assert!(contrast >= min_contrast, "{word:?} on {background:?} {theme:?}: {contrast:.2}");
                }
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn marks_have_enough_contrast_with_stage_and_hulls() {
        for (theme, _, min_contrast) in THEMES {
            let backgrounds: Vec<Ink> = every_cluster_ink(Tone::Tint).chain([Ink::Stage]).collect();
            let marks: Vec<Ink> = every_cluster_ink(Tone::Solid)
                .chain(every_cluster_ink(Tone::Line))
                .chain([Ink::Alarm, Ink::Down])
                .collect();
            for &background in &backgrounds {
                for &mark in &marks {
                    let contrast = rgb(mark, theme).contrast(rgb(background, theme));
                    assert!(contrast >= min_contrast, "{mark:?} on {background:?} {theme:?}: {contrast:.2}");
                }
            }
        }
    }

    #[test]
    fn the_selection_has_enough_contrast_in_high_contrast_themes() {
        for theme in [Theme::LightContrast, Theme::DarkContrast] {
            for background in every_cluster_ink(Tone::Tint).chain([Ink::Stage]) {
                let contrast = rgb(Ink::Accent, theme).contrast(rgb(background, theme));
                assert!(contrast >= 4.5, "on {background:?} {theme:?}: {contrast:.2}");
            }
        }
    }

    /// People who cannot see the hue must tell two values apart by their lightness.
    #[test]
    fn red_and_green_differ_without_hue() {
        for (theme, ..) in THEMES {
            let contrast =
                rgb(Ink::Value(Colour::Red), theme).contrast(rgb(Ink::Value(Colour::Green), theme));
            assert!(contrast >= 2.0, "{theme:?}: {contrast:.2}");
        }
    }

    #[test]
    fn neighbouring_terms_and_the_first_three_differ_by_at_least_two_shades() {
        for term in 0..20 {
            assert!(
                step_of_term(term).abs_diff(step_of_term(term + 1)) >= 2,
                "terms {term} and {}",
                term + 1
            );
        }
        assert!(step_of_term(1).abs_diff(step_of_term(3)) >= 2, "terms 1 and 3");
    }

    /// The contrast between filled shades is small, because all of them must have enough contrast with texts.
    #[test]
    fn the_first_three_terms_have_clearly_different_colours() {
        for (theme, _, _) in THEMES {
            for hue in (0..360).step_by(10) {
                let of = |term| rgb(Ink::cluster(hue, step_of_term(term), Tone::Solid), theme);
                for (one, other) in [(1, 2), (2, 3), (1, 3)] {
                    let contrast = of(one).contrast(of(other));
                    assert!(contrast >= 1.3, "terms {one} and {other}, hue {hue}, {theme:?}: {contrast:.2}");
                }
            }
        }
    }
}
