//! The marks in the rings for a reader who is a node.

use recraft_protocol::types::NodeId;

use crate::geometry::{Bow, Point, Rect};
use crate::palette::Ink;

#[derive(Clone, Debug, PartialEq)]
pub enum YouMark {
    /// The ring around the reader's node.
    Ring {
        at: Point,
        radius: f32,
    },
    /// The reader's vote. `size` is its height.
    Ballot {
        at: Point,
        size: f32,
    },
    Arrow(Arrow),
    Bubble(Bubble),
    Tag(Tag),
}

/// The way of a request, of a vote or of data.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    pub from: NodeId,
    pub to: NodeId,
    pub path: Bow,
    /// The share of the path that is done. The rest is dotted.
    pub done: f32,
    pub ink: Ink,
    pub steps_back: bool,
}

/// What one node says to another.
#[derive(Clone, Debug, PartialEq)]
pub struct Bubble {
    pub frame: Rect,
    pub text: String,
    /// A second line. It can be empty.
    pub detail: String,
    /// The tip of its tail, at the node that speaks. `None` if it is at its arrow, or if a tag is in the way.
    pub tail: Option<Point>,
    pub size: f32,
    pub ink: Ink,
}

/// A few words on the lower rim of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    pub node: NodeId,
    pub frame: Rect,
    pub text: String,
    pub size: f32,
    pub look: TagLook,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TagLook {
    /// In the colour of a cluster.
    Hue(u16),
    /// It is about the reader's vote.
    Yours,
    /// Votes are missing.
    Lacking,
}

impl YouMark {
    /// The area that no label may cover.
    pub(crate) fn area(&self) -> Option<Rect> {
        match self {
            Self::Ballot { at, size } => Some(Rect::centred(*at, *size, 1.1 * size)),
            Self::Bubble(Bubble { frame, .. }) | Self::Tag(Tag { frame, .. }) => Some(*frame),
            Self::Ring { .. } | Self::Arrow(_) => None,
        }
    }

    /// What stays the same in the next scene, and its anchor.
    pub(crate) fn identity(&self) -> (String, Point) {
        match self {
            Self::Ring { at, .. } => ("your ring".to_owned(), *at),
            Self::Ballot { at, .. } => ("your ballot".to_owned(), *at),
            Self::Arrow(arrow) => (format!("arrow {} {}", arrow.from, arrow.to), Point::default()),
            Self::Bubble(bubble) => ("bubble".to_owned(), bubble.frame.centre()),
            Self::Tag(tag) => (format!("tag {}", tag.node), tag.frame.centre()),
        }
    }
}
