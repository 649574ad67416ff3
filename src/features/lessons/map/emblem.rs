//! The small pictures of each chapter. Their shapes have the colours of the stage, and (0, 0) is its middle.

use recraft_i18n::t;
use recraft_scene::palette::{Theme, Tone};

use crate::msg::Chapter;
use crate::ui::colour::css;
use crate::ui::element::{Element, el};

const BLUE: u16 = 250;
const GREEN: u16 = 195;
const VIOLET: u16 = 295;
const PINK: u16 = 335;

const CROWN: &str = "M-4 2l-1-5 3 2 2-3 2 3 3-2-1 5z";
const APPLE: &str =
    "M0-5Q4-9 8-6Q12-2 9 4Q6 11 2.5 9.5Q0 8.5-2.5 9.5Q-6 11-9 4Q-12-2-8-6Q-4-9 0-5zM0-5.5l2-6";
const LEFT_HALF: &str = "M-1.5-5Q-5.5-9-9.5-6Q-13.5-2-10.5 4Q-7.5 11-4 9.5L-1.5 9l-1.6-4 3.2-4-3.2-3z";
const RIGHT_HALF: &str =
    "M1.5-5Q5.5-9 9.5-6Q13.5-2 10.5 4Q7.5 11 4 9.5L1.5 9l-1.6-4 3.2-4-3.2-3zM1.5-5.5l2-6";
const PLUM: &str = "M1-7Q10-8 9.5 2Q8 10.5-1 10Q-9.5 9-9 1Q-8-7 1-7zM1-7l2.5-4.5";

pub fn emblem(chapter: Chapter, theme: Theme) -> Element {
    let cluster = |hue, x: i32, width: i32| {
        let colours =
            format!("--tint:{};--hue:{}", css(hue, 2, Tone::Tint, theme), css(hue, 2, Tone::Word, theme));
        el("g").style(colours).child(rounded(x, 0, width, 96).class("hull"))
    };
    let whole = cluster(BLUE, 0, 96);
    let shapes = match chapter {
        Chapter::Elect => whole
            .child(node(0, -23).class("full"))
            .child(shape(CROWN, 0, -38).class("crown"))
            .children([node(-27, -4), node(27, -4), node(-17, 26), node(17, 26)]),
        Chapter::Copy => whole.children((0..8).map(|nth| {
            let column = nth % 3;
            rectangle(21 * (column - 1), 21 * (nth / 3 - 1), 17, 17)
                .attr("rx", "4")
                .class_if("full", column < 2)
        })),
        Chapter::Keep => whole.child(rounded(0, 0, 62, 62)).child(shape(APPLE, 0, 1).class("apple")),
        Chapter::Members => whole
            .child(node(-15, -14).class("full"))
            .child(shape(CROWN, -15, -29).class("crown"))
            .children([node(15, -14), node(-15, 16), node(15, 16).class("new")]),
        Chapter::Split => el("g")
            .child(cluster(GREEN, -31, 56).child(shape(APPLE, -31, 1).class("apple")))
            .child(cluster(VIOLET, 31, 56).child(shape(PLUM, 31, 1).class("plum"))),
        Chapter::Merge => cluster(PINK, 0, 118)
            .child(shape(APPLE, -21, 1).class("apple"))
            .child(shape(PLUM, 21, 1).class("plum")),
    };
    el("svg").class("emblem").attr("viewBox", "-61 -50 122 100").attr("aria-hidden", "true").child(shapes)
}

/// The sign of the reader's progress: the apple of a chapter is dotted until they have finished it.
pub fn apple(chapter: Chapter, is_done: bool) -> Element {
    let part = |outline: &'static str, class| el("path").attr("d", outline).class(class);
    let sign = el("svg").class("chapter-apple").attr("viewBox", "-14 -14 28 28");
    if !is_done {
        return sign.attr("aria-hidden", "true").child(part(APPLE, "dotted"));
    }
    let sign = sign.class("done").role("img").label(t!("Done"));
    if chapter == Chapter::Merge {
        sign.child(part(APPLE, "red"))
    } else {
        sign.child(part(LEFT_HALF, "red")).child(part(RIGHT_HALF, "green"))
    }
}

fn node(x: i32, y: i32) -> Element {
    rounded(x, y, 20, 20)
}

fn rounded(x: i32, y: i32, width: i32, height: i32) -> Element {
    rectangle(x, y, width, height).attr("rx", (width.min(height) / 2).to_string())
}

fn rectangle(x: i32, y: i32, width: i32, height: i32) -> Element {
    el("rect")
        .attr("x", (x - width / 2).to_string())
        .attr("y", (y - height / 2).to_string())
        .attr("width", width.to_string())
        .attr("height", height.to_string())
}

fn shape(outline: &'static str, x: i32, y: i32) -> Element {
    el("path").attr("d", outline).attr("transform", format!("translate({x} {y}) scale(1.6)"))
}
