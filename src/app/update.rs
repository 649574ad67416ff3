//! Offers a newer build of the lab, and loads it without losing the user's work.

use yew::Html;

use crate::browser;
use crate::features::update::{Update, offer};
use crate::msg::{Msg, UpdateMsg};

use super::App;

impl App {
    pub fn handle_update(&mut self, msg: UpdateMsg) {
        match msg {
            UpdateMsg::Found => self.update = Some(Update::Offered),
            UpdateMsg::Dismiss => self.update = None,
            UpdateMsg::Accept => self.accept_update(),
            // The user has dismissed the offer meanwhile.
            UpdateMsg::Loaded | UpdateMsg::Failed if self.update.is_none() => {}
            UpdateMsg::Failed => self.update = Some(Update::Failed),
            UpdateMsg::Loaded => self.reload_for_update(),
        }
    }

    pub fn update_offer(&self) -> Html {
        let update = if self.must_not_reload() { None } else { self.update };
        offer(update, &self.page.on).attr("inert", self.page.places.dialog.is_some()).into()
    }

    /// Whether a reload would interrupt a talk, or lose what the browser does not keep: a log, a class's marks, or a search.
    fn must_not_reload(&self) -> bool {
        let is_talking = self.page.places.presenting || self.is_lecturing();
        is_talking || self.page.log().is_some() || self.marks.has_files() || self.explorer.is_in_use()
    }

    fn accept_update(&mut self) {
        if self.update == Some(Update::Loading) {
            return;
        }
        self.update = Some(Update::Loading);
        let on = self.page.on.clone();
        browser::prepare_update(move |is_ready| {
            on.emit(Msg::Update(if is_ready { UpdateMsg::Loaded } else { UpdateMsg::Failed }));
        });
    }

    /// The user can have gone on working while the build was loading, so the work is stored only now.
    fn reload_for_update(&mut self) {
        if self.must_not_reload() || self.page.places.dialog.is_some() {
            self.update = Some(Update::Offered);
            return;
        }
        if !self.page.prepare_reload() || !self.lectures.prepare_reload() {
            self.update = Some(Update::Refused);
            return;
        }
        browser::reload();
    }
}
