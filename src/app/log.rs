//! The page while the log of another cluster is on the stage. It has the same stage and timeline as a run.

use std::rc::Rc;

use recraft_i18n::t;
use yew::prelude::*;

use super::{App, header};
use crate::app::embedding::bar::embed_bar;
use crate::browser::whole_lab;
use crate::features::log_reader::view;
use crate::features::outline;
use crate::features::space_time;
use crate::features::space_time::model::SpaceTime;
use crate::features::stage::view::stage_to_watch;
use crate::features::timeline::model::Timeline;
use crate::features::timeline::transport;
use crate::log_session::LogSession;
use crate::page::embed::Embed;
use crate::ui::element::{Element, div, el, fragment, section};
use crate::ui::memo::memo;
use crate::ui::notice::notice;

impl App {
    /// Updates the timeline and the outline. Returns whether they have changed.
    pub fn refresh_log(&mut self) -> bool {
        let Some(shown) = self.page.log() else { return false };
        let timeline = Rc::new(Timeline::of_log(shown));
        let outline = Rc::new(outline::of_log(shown));
        let changed = self.panels.timeline != timeline
            || self.panels.outline != outline
            || self.panels.playback != *shown.playback();
        self.panels.timeline = timeline;
        self.panels.outline = outline;
        self.panels.playback = shown.playback().clone();
        self.panels.lesson = None;
        self.panels.you = None;
        self.embedding.report(&mut self.page);
        self.lanes.refresh(&mut self.page) | changed
    }

    pub fn log_page(&self, shown: &LogSession) -> Html {
        let app = self.app().class("shows-log").attr("inert", self.page.places.dialog.is_some());
        let app = match &self.page.embedded {
            Some(options) => app
                .classes(&options.without)
                .class_if("bare", options.bare)
                .child(self.log_bar(shown, options)),
            None => app.child(memo(header::header, self.header_props())),
        };
        fragment()
            .child(app.child(self.log_content(shown)).child(self.narration()))
            .child(self.dialog())
            .into()
    }

    fn log_bar(&self, shown: &LogSession, options: &Embed) -> Html {
        let title = shown.log.name().to_owned();
        if options.bare {
            return el("header").class("hidden-visually").child(el("h1").child(title)).into();
        }
        embed_bar(&title, 0, &self.whole_link(), &self.page.on)
    }

    fn log_content(&self, shown: &LogSession) -> Element {
        let on = &self.page.on;
        let above = fragment()
            .child(self.outline())
            .child(self.page.notice.as_ref().map(|text| notice(text, None, on)));
        let stage = section("trace-stage")
            .label(t!("The cluster at this moment"))
            .child(div("stage-area").child(stage_to_watch(&self.stage, &self.page, above.into())))
            .child(self.log_transport());
        let diagram = self.log_diagram(shown);
        el("main").class("main log-main").child(view::log(shown, &self.reader, &self.page, stage, diagram))
    }

    fn log_transport(&self) -> Html {
        let mut props = self.transport_props();
        if props.lab.is_some() {
            props.lab = self.whole_link_of_log();
        }
        memo(transport::transport, props)
    }

    fn log_diagram(&self, shown: &LogSession) -> Html {
        let told = Rc::new(SpaceTime::of_log(shown));
        let height = format!("height:{}px", 34 * told.lanes + 70);
        let props = space_time::view::Props {
            canvas: self.diagram.canvas.clone(),
            told,
            over: self.diagram.points_at_item(),
            selection: shown.selection(),
            on: self.page.on.clone(),
        };
        div("trace-diagram").style(height).child(memo(space_time::view::space_time, props)).into()
    }

    /// The address of the whole lab with what is on the stage.
    pub fn whole_link(&self) -> AttrValue {
        let of_log = if self.page.has_run() { None } else { self.whole_link_of_log() };
        of_log.unwrap_or_else(|| self.embedding.whole.clone())
    }

    /// The address of the whole lab with the log, if the log is short enough for a link.
    fn whole_link_of_log(&self) -> Option<AttrValue> {
        let (_, log) = self.reader.link.as_ref()?.split_once('#')?;
        Some(format!("{}#{log}", whole_lab()).into())
    }
}
