//! The layout of a lab inside another page.

use recraft_i18n::t;
use yew::prelude::*;

use crate::app::App;
use crate::app::embedding::bar::embed_bar;
use crate::page::embed::Embed;
use crate::ui::element::{div, el, fragment, p, section};

impl App {
    /// The embedded page: the stage and the controls of time.
    pub(super) fn embedded_page(&self, options: &Embed) -> Html {
        let title = AttrValue::from(self.page.session.title());
        fragment()
            .child(
                self.app()
                    .classes(&options.without)
                    .class_if("bare", options.bare)
                    .class_if("few-controls", self.page.has_few_controls())
                    .class(if self.page.has_few_controls() && self.captions_lead() {
                        "by-captions"
                    } else {
                        "by-controls"
                    })
                    .class_if("behind-chart", self.page.is_chart_figure())
                    .class_if("unasked", self.shows_nothing())
                    .child(self.page.refused.as_ref().map(|why| p("refused").role("alert").child(why)))
                    .attr("inert", self.page.places.dialog.is_some())
                    .child(if options.bare || self.page.is_chart_figure() {
                        el("header").class("hidden-visually").child(el("h1").child(&title)).into()
                    } else {
                        embed_bar(&title, self.panels.violations, &self.embedding.whole, &self.page.on)
                    })
                    .child(self.notes())
                    .child(
                        self.work("main")
                            .child((!self.guide().has_card()).then(|| self.title_or_now()))
                            .child(div("stage-area").child(self.stage()))
                            .child(self.card())
                            .child((!self.page.is_chart_figure()).then(|| self.transport())),
                    )
                    .child(self.narration()),
            )
            .child(self.dialog())
            .into()
    }

    /// Whether the reader follows the captions, and so needs no lanes. A caption can also open them.
    fn captions_lead(&self) -> bool {
        self.panels.lesson.as_ref().is_some_and(|card| !card.left) && self.lanes.picture.is_slim
    }

    /// At the beginning of a run without captions, the title that its author has given. Then what is happening.
    fn title_or_now(&self) -> Html {
        let session = &self.page.session;
        let begins = session.world().now_us() == 0 && !session.playback().is_moving();
        if begins
            && let Some(title) = session.origin.title.as_deref()
            && title != t!("A scenario")
        {
            return section("now").id("now").child(el("h2").child(title.to_owned())).into();
        }
        self.now()
    }

    /// Whether an embedded lab waits for the run that it was asked for, or cannot show it.
    fn shows_nothing(&self) -> bool {
        self.page.awaits_run || self.page.refused.is_some()
    }
}
