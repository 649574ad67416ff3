//! The pages of a lecture that do not show the run: a text, a chart, and logs that cannot exist.

use yew::prelude::*;

use crate::app::{App, header};
use crate::features::lecture::presentation::Shows;
use crate::features::lecture::sheet;
use crate::features::stage::questions::is_fresh_slide;
use crate::features::stage::view::stage;
use crate::features::start_logs::model::Draft;
use crate::features::start_logs::question::question;
use crate::features::what_if::figure::for_the_room;
use crate::ui::element::{Element, div, el, fragment};
use crate::ui::memo::memo;
use crate::ui::notice::notice;
use crate::ui::press::leave_presenter_view;

impl App {
    /// `None` unless a lecture has something in front of the stage.
    pub(super) fn lecture_page(&self) -> Option<Html> {
        let item = self.lectures.item()?;
        let content = match self.lectures.shows(&self.page)? {
            Shows::Stage | Shows::ImpossibleLogs => return None,
            Shows::Text => sheet::text(item, &self.lectures),
            Shows::Opening(_) | Shows::Interrupted => sheet::opening(&self.lectures),
            Shows::Refused(why) => sheet::refused(&self.lectures, why),
            Shows::Chart => for_the_room(&self.what_if, &self.page.on),
        };
        let notice = self.page.notice.as_ref().map(|text| notice(text, None, &self.page.on));
        Some(self.page_of(div("work lecture-page").child(content).child(notice)))
    }

    pub(super) fn impossible_logs(&self, draft: &Draft, is_answered: bool) -> Html {
        let mut work = div("work");
        if self.lectures.shows(&self.page) == Some(&Shows::ImpossibleLogs) {
            work = work.child(sheet::question(&self.lectures));
        }
        let work = work
            .child(div("stage-area").child(stage(&self.stage, &self.page, Html::default())))
            .child(question(draft, is_answered, !self.is_lecturing(), &self.page.on));
        self.page_of(work)
    }

    /// The lecturer's question above the logs of an item.
    pub(super) fn question_of_item(&self) -> Option<Element> {
        if !self.is_lecturing()
            || !is_fresh_slide(&self.page)
            || self.lectures.presentation.as_ref()?.is_on_detour()
        {
            return None;
        }
        sheet::question(&self.lectures)
    }

    fn page_of(&self, work: Element) -> Html {
        let presenting = self.page.places.presenting;
        let mut page = self
            .root()
            .class("headlined")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, self.header_props()))
            .child(el("main").class("main").child(work))
            .child(sheet::bar(&self.lectures, &self.page));
        if presenting && !self.is_lecturing() {
            page = page.child(leave_presenter_view(&self.page.on));
        }
        fragment().child(page).child(self.dialog()).into()
    }
}
