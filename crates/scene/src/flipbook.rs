//! An animation as an SVG document. It repeats, and needs no script, so every program that shows SVG can play
//! it.
//!
//! Each scene is a group that is visible for a part of the time (SMIL, which every browser supports). Each
//! group contains the complete picture. So the size is the sum of all pictures, and a few tens of pictures
//! are enough.

use std::fmt::Write as _;

use crate::palette::Theme;
use crate::scene::Scene;
use crate::svg::{document, escape, ground, marks};

/// The largest size of all pictures together, in bytes. A browser must keep all of it in memory.
pub const BYTES_MAX: usize = 24 << 20;

/// An animation that is being recorded.
#[derive(Clone, Debug)]
pub struct Flipbook {
    size: (f32, f32),
    theme: Theme,
    title: String,
    pictures: Vec<String>,
    bytes: usize,
}

impl Flipbook {
    /// An empty animation. Screen readers read its title.
    #[must_use]
    pub fn new(size: (f32, f32), theme: Theme, title: &str) -> Self {
        Self { size, theme, title: title.to_owned(), pictures: Vec::new(), bytes: 0 }
    }

    /// Adds a picture. Returns `false` if there is no room for it.
    pub fn push(&mut self, scene: &Scene) -> bool {
        let picture = marks(scene);
        if self.bytes + picture.len() > BYTES_MAX {
            return false;
        }
        self.bytes += picture.len();
        self.pictures.push(picture);
        true
    }

    /// The number of pictures.
    #[must_use]
    pub const fn count(&self) -> usize {
        self.pictures.len()
    }

    /// The animation as an SVG document. Each picture is visible for `picture_ms` milliseconds.
    #[must_use]
    pub fn svg(&self, picture_ms: u32) -> String {
        let count = self.pictures.len();
        let whole_ms = u64::from(picture_ms) * count as u64;
        let mut body = format!("<title>{}</title>{}", escape(&self.title), ground(self.theme));
        for (place, picture) in self.pictures.iter().enumerate() {
            body.push_str(if place == 0 { "<g>" } else { "<g visibility=\"hidden\">" });
            if count > 1 {
                let _ = write!(
                    body,
                    "<animate attributeName=\"visibility\" calcMode=\"discrete\" dur=\"{whole_ms}ms\" repeatCount=\"indefinite\" {}/>",
                    shown(place, count)
                );
            }
            body.push_str(picture);
            body.push_str("</g>");
        }
        document(self.size.0, self.size.1, &body)
    }
}

/// The attributes that make the picture at this place visible at the right time.
fn shown(place: usize, count: usize) -> String {
    let share = |place: usize| {
        let millionths = place * 1_000_000 / count;
        if millionths == 1_000_000 { "1".to_owned() } else { format!("0.{millionths:06}") }
    };
    let (from, to) = (share(place), share(place + 1));
    match (place, place + 1 == count) {
        (0, _) => format!("values=\"visible;hidden\" keyTimes=\"0;{to}\""),
        (_, true) => format!("values=\"hidden;visible\" keyTimes=\"0;{from}\""),
        (_, false) => format!("values=\"hidden;visible;hidden\" keyTimes=\"0;{from};{to}\""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flipbook(count: usize) -> Flipbook {
        let mut flipbook = Flipbook::new((100.0, 50.0), Theme::Light, "n1 & <n2>");
        for _ in 0..count {
            assert!(flipbook.push(&Scene { width: 100.0, height: 50.0, ..Scene::default() }));
        }
        flipbook
    }

    #[test]
    fn pictures_follow_each_other_without_gaps() {
        assert_eq!(shown(0, 4), "values=\"visible;hidden\" keyTimes=\"0;0.250000\"");
        assert_eq!(shown(1, 4), "values=\"hidden;visible;hidden\" keyTimes=\"0;0.250000;0.500000\"");
        assert_eq!(shown(3, 4), "values=\"hidden;visible\" keyTimes=\"0;0.750000\"");
        let svg = flipbook(3).svg(40);
        assert_eq!(svg.matches("dur=\"120ms\"").count(), 3);
        assert_eq!(
            svg.matches("<g visibility=\"hidden\">").count(),
            2,
            "without animation one sees the first"
        );
    }

    #[test]
    fn a_single_picture_is_not_animated_and_its_title_is_escaped() {
        let svg = flipbook(1).svg(40);
        assert!(!svg.contains("<animate") && svg.contains("<title>n1 &amp; &lt;n2&gt;</title>"), "{svg}");
    }
}
