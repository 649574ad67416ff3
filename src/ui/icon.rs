//! The icons of the page: lines on a grid of 16 units, in the colour of the text beside them.

use recraft_scene::icons;
use yew::Html;

use super::element::el;

/// An icon. It is hidden from screen readers, because the text or label beside it has the same meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Play,
    Pause,
    Next,
    Back,
    Skip,
    ToStart,
    ToEnd,
    Undo,
    Redo,
    Pen,
    Compare,
    Help,
    Close,
    Check,
    Alarm,
    Dice,
    Forward,
    Backward,
    Plus,
    Minus,
    Previous,
    Following,
    ChevronDown,
    ChevronUp,
    Clock,
    Twice,
    Whole,
    Scissors,
    Link,
    Save,
    Share,
    Rows,
    Ring,
    /// A QR code.
    Code,
    Zigzag,
    Print,
    Shrink,
    Legend,
    /// A page with a side column.
    Column,
    Search,
    /// Angle brackets, for the code of a figure.
    Source,
}

impl Icon {
    const fn path(self) -> &'static str {
        match self {
            Self::Source => "M4.6 4.8 1.6 8l3 3.2M11.4 4.8l3 3.2-3 3.2M9.2 3.2 6.8 12.8",
            Self::Save => "M8 2.4v7M5 6.6l3 3 3-3M2.8 10.8v2.6h10.4v-2.6",
            Self::Share => "M8 10V2.4M5 5.2 8 2.2l3 3M4.6 7.4H3v6.2h10V7.4h-1.6",
            Self::Play => icons::PLAY,
            Self::Pause => icons::PAUSE,
            Self::Next => "M3.2 3.2v9.6L10 8zM11.4 3.2v9.6",
            Self::Skip => "M1.8 3.4v9.2L7.4 8zM8 3.4v9.2L13.6 8zM14.2 3.4v9.2",
            Self::Back => "M12.8 3.2v9.6L6 8zM4.6 3.2v9.6",
            Self::ToStart => "M11.4 3.6 7 8l4.4 4.4M4.6 3.6v8.8",
            Self::ToEnd => "M4.6 3.6 9 8l-4.4 4.4M11.4 3.6v8.8",
            Self::Undo => "M5.6 3 2.8 5.8l2.8 2.8M3 5.8h6.2a3.7 3.7 0 0 1 0 7.4H6",
            Self::Redo => icons::REDO,
            Self::Pen => "M3 13l.7-2.9 7-7 2.2 2.2-7 7zM9.6 4.2l2.2 2.2",
            Self::Compare => "M3 5h8.6M9.2 2.4 11.8 5 9.2 7.6M13 11H4.4M6.8 8.4 4.2 11l2.6 2.6",
            Self::Help => {
                "M8 1.4a6.6 6.6 0 1 0 0 13.2A6.6 6.6 0 0 0 8 1.4zM6.2 6.4a1.8 1.8 0 1 1 2.8 1.5c-.6.4-1 .7-1 1.4M8 11.4v.1"
            }
            Self::Close => icons::CLOSE,
            Self::Check => "M3.4 8.4l3 3 6.2-6.6",
            Self::Alarm => "M8 2.4 14.4 13.4H1.6zM8 6.6v3M8 11.4v.1",
            Self::Dice => {
                "M3.6 2.8h8.8c.5 0 .8.3.8.8v8.8c0 .5-.3.8-.8.8H3.6c-.5 0-.8-.3-.8-.8V3.6c0-.5.3-.8.8-.8zM5.6 5.6v.01M10.4 5.6v.01M8 8v.01M5.6 10.4v.01M10.4 10.4v.01"
            }
            Self::Forward => "M6.4 3.6 10.8 8l-4.4 4.4",
            Self::Backward => "M9.6 3.6 5.2 8l4.4 4.4",
            Self::Plus => icons::PLUS,
            Self::Minus => icons::MINUS,
            Self::Previous => "M8.6 3.8 4.4 8l4.2 4.2M4.6 8h8",
            Self::Following => "M7.4 3.8 11.6 8l-4.2 4.2M3.4 8h8",
            Self::ChevronDown => "M3.6 6 8 10.4 12.4 6",
            Self::ChevronUp => "M3.6 10.4 8 6l4.4 4.4",
            Self::Clock => "M8 2.2a5.8 5.8 0 1 0 0 11.6A5.8 5.8 0 0 0 8 2.2zM8 4.8V8l2.4 1.6",
            Self::Twice => "M5.6 5.6h7.6v7.6H5.6zM10.4 5.4V2.8H2.8v7.6h2.6",
            Self::Whole => "M2.6 6V2.6H6M10 2.6h3.4V6M13.4 10v3.4H10M6 13.4H2.6V10",
            Self::Zigzag => "M2 3.5h12M2 12.5h12M4 3.5l3.5 9 4.5-9",
            Self::Rows => "M2.4 2.8h11.2v3.8H2.4zM6.1 2.8v3.8M9.9 2.8v3.8M2.4 9.4h7.5v3.8H2.4zM6.1 9.4v3.8",
            Self::Ring => {
                "M8 2a2 2 0 1 0 0 4 2 2 0 0 0 0-4M3.8 9.4a2 2 0 1 0 0 4 2 2 0 0 0 0-4M12.2 9.4a2 2 0 1 0 0 4 2 2 0 0 0 0-4"
            }
            Self::Code => {
                "M2.6 2.6h4v4h-4zM9.4 2.6h4v4h-4zM2.6 9.4h4v4h-4zM9.6 9.6v.01M13.2 9.6v.01M11.4 11.4v.01M9.6 13.2v.01M13.2 13.2v.01"
            }
            Self::Print => "M4.6 6V2.4h6.8V6M4.6 11.4H2.4V6h11.2v5.4h-2.2M4.6 9.4h6.8v4.2H4.6z",
            Self::Shrink => "M6 2.6V6H2.6M10 2.6V6h3.4M10 13.4V10h3.4M6 13.4V10H2.6",
            Self::Link => icons::LINK,
            Self::Search => "M7 2.6a4.4 4.4 0 1 0 0 8.8 4.4 4.4 0 0 0 0-8.8zM10.2 10.2l3.4 3.4",
            Self::Column => "M2.2 3h11.6v10H2.2zM9.8 3v10",
            Self::Legend => "M3.4 4.2v.01M6.4 4.2h6.4M3.4 8v.01M6.4 8h6.4M3.4 11.8v.01M6.4 11.8h6.4",
            Self::Scissors => icons::SCISSORS,
        }
    }

    pub fn draw(self) -> Html {
        let is_filled = matches!(self, Self::Next | Self::Back | Self::Skip) || icons::is_filled(self.path());
        svg(self.path(), is_filled)
    }
}

/// One of the [icons] that films have, too.
pub fn draw(path: &'static str) -> Html {
    svg(path, icons::is_filled(path))
}

fn svg(path: &'static str, is_filled: bool) -> Html {
    let fill = if is_filled { "currentColor" } else { "none" };
    el("svg")
        .attr("viewBox", "0 0 16 16")
        .attr("aria-hidden", "true")
        .attr("focusable", "false")
        .attr("fill", fill)
        .attr("stroke", "currentColor")
        .attr("stroke-width", "1.5")
        .attr("stroke-linecap", "round")
        .attr("stroke-linejoin", "round")
        .child(el("path").attr("d", path))
        .into()
}

/// The logo of the lab: one cluster becomes two.
pub fn mark() -> Html {
    let nodes = [
        ("12", "5.6", "oklch(0.74 0.15 70)"),
        ("6.4", "17.6", "oklch(0.68 0.13 250)"),
        ("17.6", "17.6", "oklch(0.7 0.13 160)"),
    ];
    el("svg")
        .attr("viewBox", "0 0 24 24")
        .attr("aria-hidden", "true")
        .attr("focusable", "false")
        .class("mark")
        .child(
            el("path")
                .attr("d", "M12 7c0 5-5.4 4.4-5.4 9M12 7c0 5 5.4 4.4 5.4 9")
                .attr("fill", "none")
                .attr("stroke", "var(--line-2)")
                .attr("stroke-width", "2"),
        )
        .children(nodes.map(|(x, y, colour)| {
            el("circle").attr("cx", x).attr("cy", y).attr("r", "3.4").attr("fill", colour)
        }))
        .into()
}
