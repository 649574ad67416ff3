//! Shares a run with its notes as captions: as a link, as HTML, and as the code block of a figure.

use recraft_i18n::{t, tn};
use recraft_lesson::Layout;
use recraft_scenario::write::quoted;
use recraft_session::Session;
use recraft_worker::{Answer, Request};
use yew::{Callback, Event};

use super::Sharing;
use super::model::NewLink;
use super::view::{Form, Link};
use crate::msg::{Msg, SharingMsg};
use crate::page::Page;
use crate::ui::checkbox::checkbox;
use crate::ui::element::Element;
use crate::work::News;

/// The request for the whole run as a scenario.
pub(super) fn scenario_request(session: &Session, has_captions: bool) -> Request {
    let run = session.history().run();
    Request::Write {
        until_us: run.last_command_us().max(session.world().now_us()),
        run,
        notes: if has_captions { session.written_notes() } else { Vec::new() },
    }
}

impl Sharing {
    /// The worker writes the scenario, because it must play the run for that.
    pub(super) fn begin_link_with_notes(&mut self, page: &Page) {
        self.form_mut().link = Link::Coming;
        self.form_mut().fragment = Link::Coming;
        page.start_job(&mut self.captioning, &scenario_request(&page.session, true), |sent| {
            Msg::Sharing(SharingMsg::Captioned(sent))
        });
    }

    pub(super) fn finish_link_with_notes(&mut self, news: News, page: &mut Page) {
        let Ok(Answer::Written(text)) = news else {
            self.form_mut().has_captions = false;
            self.make_link(page);
            return self.form_mut().say(t!("The captions could not be made, so this link has only the run."));
        };
        let text = with_title(&text, page);
        self.form_mut().code_block = figure_block(&text).into();
        self.offer_link(NewLink::scenario(&text, page.session.edition()), page);
    }
}

/// A written run as the code block of a figure that begins at the first note, and shows only what the notes name.
fn figure_block(text: &str) -> String {
    let calm = text.replacen('\n', "\nshow only what is named\n", 1);
    format!("```recraft step=1\n{calm}```\n")
}

/// Adds the title and the layout that the user sees to a written run.
pub(super) fn with_title(text: &str, page: &Page) -> String {
    let mut head = format!("\ntitle {}\n", quoted(&page.session.title()));
    if page.layout() != Layout::Ring {
        head += "show logs\n";
    }
    text.replacen('\n', &head, 1)
}

pub(super) fn switch(form: &Form, on: &Callback<Msg>) -> Option<Element> {
    if form.notes == 0 {
        return None;
    }
    let wanted = !form.has_captions;
    let toggle = on.reform(move |_: Event| Msg::Sharing(SharingMsg::Captions(wanted)));
    Some(checkbox("with-notes", form.has_captions, toggle).child(tn!(
        form.notes,
        "Show {count} note as a caption",
        "Show {count} notes as captions"
    )))
}
