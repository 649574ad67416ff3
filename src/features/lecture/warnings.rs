//! What the dialog marks at a slide: Markdown that the room would not see as it is meant, and text that does not fit.

use recraft_i18n::t;
use recraft_markdown::{Document, Unsupported};

use crate::browser;
use crate::msg::{Dialog, LectureMsg};
use crate::page::Page;
use crate::ui::element::{Element, div};

use super::formatting::draw;
use super::list::FlawKind;
use super::{Lectures, message};

fn probe_id(index: usize) -> String {
    format!("slide-probe-{index}")
}

impl Lectures {
    pub fn warnings(&self, index: usize) -> Vec<&'static str> {
        let flaws = self.lecture.flaws.iter().filter(|flaw| flaw.index == index);
        let mut warnings: Vec<&str> = flaws.map(|flaw| of_flaw(flaw.kind)).collect();
        if let Some(document) = self.formatting.document(index) {
            warnings.extend(document.unsupported.iter().copied().map(of_unsupported));
        }
        if self.overflowing.contains(&index) {
            warnings
                .push(t!("This text does not fit on one slide, so it scrolls. Add a heading to divide it."));
        }
        warnings
    }

    /// Invisible copies of the slides, in the size of a projector. Only the browser knows how much room their text needs.
    pub(super) fn probes(&self) -> Element {
        let probe = |index: usize| {
            if self.items()[index].address().is_some() {
                return None;
            }
            let Document { nodes, .. } = self.formatting.document(index)?;
            Some(div("lecture-sheet").id(probe_id(index)).child(draw(nodes)))
        };
        div("slide-probes").children((0..self.items().len()).filter_map(probe))
    }

    pub(super) fn measure_probes(&self, page: &Page) {
        if page.places.dialog != Some(Dialog::Lecture) {
            return;
        }
        let overflowing: Vec<usize> =
            (0..self.items().len()).filter(|&index| browser::overflow(&probe_id(index)).below).collect();
        if overflowing != self.overflowing {
            page.on.emit(message(LectureMsg::Overflowing(overflowing)));
        }
    }
}

fn of_flaw(kind: FlawKind) -> &'static str {
    match kind {
        FlawKind::UnclosedComment => t!("A comment is not closed. End it with two hyphens and “>”."),
        FlawKind::HiddenSlide => t!("A comment hides a heading or a URL, which is therefore not a slide."),
        FlawKind::VisibleComment => t!(
            "The room sees this comment. To hide it, write “[//]: # (note)” on a line of its own, without a URL of the lab."
        ),
        FlawKind::UnclosedCode => t!("A code block is not closed. End it with a line of three backticks."),
        FlawKind::LinkDefinition => t!(
            "A URL of the lab becomes a slide even in a link definition. Write “[title](URL)” where you want the slide."
        ),
    }
}

fn of_unsupported(unsupported: Unsupported) -> &'static str {
    match unsupported {
        Unsupported::Picture => t!("Slides cannot show pictures. The room sees what you typed."),
        Unsupported::Table => t!("Slides cannot show tables. The room sees what you typed."),
        Unsupported::Formula => t!("Slides cannot show formulas. The room sees what you typed."),
        Unsupported::Html => t!("Slides cannot show HTML. The room sees what you typed."),
        Unsupported::Footnote => t!("Slides cannot show footnotes. The room sees what you typed."),
        Unsupported::Link => t!("A link to another site must begin with “https://”, “http://” or “mailto:”."),
        Unsupported::DeepNesting => t!("This text is nested too deeply. The room sees what you typed."),
    }
}
