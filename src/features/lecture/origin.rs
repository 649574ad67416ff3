//! Where a lecture comes from, and how a URL names one of its slides.

use recraft_session::link::{Start, parse};
use recraft_sim::codec_of_choice;

use super::saved::LectureId;
use super::target::query_of;
use crate::features::sharing::LECTURE_LINK;

/// How the name of the user's own lecture begins in a URL.
const OWN: &str = "my-";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    Own(LectureId),
    /// The ready lecture with this name.
    Ready(String),
    /// A link. This is its part after `#`, which contains the text.
    Link(String),
}

codec_of_choice!(Origin { 0 => Own(id), 1 => Ready(name), 2 => Link(fragment) });

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideUrl {
    pub origin: Origin,
    /// Counted from 0. The URL counts from 1.
    pub index: usize,
}

impl SlideUrl {
    /// Reads a URL from `?` or `#` on. `None` if it does not name a lecture.
    pub fn read(url: &str) -> Option<Self> {
        let (start, _) = parse(&query_of(url));
        if let Some((_, fragment)) = url.split_once('#')
            && fragment.starts_with(LECTURE_LINK)
            && !start.ignores_run
        {
            return Some(Self { origin: Origin::Link(fragment.into()), index: index_of(&start) });
        }
        Self::of_options(&start)
    }

    /// `None` unless the option `lecture` is given.
    pub fn of_options(start: &Start) -> Option<Self> {
        let name = start.lecture.clone()?;
        let origin = match name.strip_prefix(OWN).map(str::parse) {
            Some(Ok(id)) => Origin::Own(id),
            _ => Origin::Ready(name),
        };
        Some(Self { origin, index: index_of(start) })
    }

    pub fn write(&self) -> String {
        let number = self.index + 1;
        match &self.origin {
            Origin::Own(id) => format!("?lecture={OWN}{id}&slide={number}"),
            Origin::Ready(name) => format!("?lecture={name}&slide={number}"),
            Origin::Link(fragment) => format!("?slide={number}#{fragment}"),
        }
    }
}

fn index_of(start: &Start) -> usize {
    start.slide.map_or(0, |number| number - 1)
}
