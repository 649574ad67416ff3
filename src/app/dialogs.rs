//! The content of the open dialog.

use yew::prelude::*;

use crate::features::editor::view::writing;
use crate::features::environment::environment;
use crate::features::help;
use crate::features::lessons::list::course;
use crate::features::log_reader::asking;
use crate::features::marks::view::marks;
use crate::features::scenarios;
use crate::features::search::{self, Search};
use crate::features::settings::view as settings;
use crate::features::sharing::qr::whole_screen;
use crate::features::sharing::view::share;
use crate::features::sharing::worksheet::worksheet;
use crate::features::tasks::hand_in::hand_in;
use crate::features::teachers::view::teachers;
use crate::features::what_if::view::what_if;
use crate::msg::Dialog;
use crate::ui::dialog::dialog;
use crate::ui::element::component;
use crate::ui::memo::memo;

use super::App;
use super::menu::menu;

impl App {
    pub fn dialog(&self) -> Html {
        let Some(open) = self.page.places.dialog else { return Html::default() };
        let on = &self.page.on;
        let switches = || settings::Props { settings: *self.page.session.world().settings(), on: on.clone() };
        let body = match open {
            Dialog::Menu => menu(
                &self.header_props(),
                &self.panels.playback,
                &self.panels.timeline,
                &self.page.activities,
            ),
            Dialog::Trace => {
                asking(&self.reader, self.page.activities.last_log().map(|kept| kept.visit.number), on)
            }
            Dialog::Search => component::<Search>(search::Props { entries: self.entries(), on: on.clone() }),
            Dialog::Help => {
                memo(help::help, help::Props { theme: self.page.device.palette(), on: on.clone() })
            }
            Dialog::Protocol => memo(settings::protocol, switches()),
            Dialog::Mistakes => memo(settings::mistakes, switches()),
            Dialog::Writing => writing(&self.editor.writing, &self.lessons, on),
            Dialog::WhatIf => what_if(&self.what_if, on),
            Dialog::Environment => environment(&self.page.session, on),
            Dialog::Course => course(&self.lessons, on),
            Dialog::HandIn => hand_in(&self.hand_in, on),
            Dialog::Marks => marks(&self.marks, on),
            Dialog::Teachers => teachers(&self.teachers, &self.lessons, on),
            Dialog::Share => share(&self.sharing.form, on),
            Dialog::Code => whole_screen(&self.sharing.form, &self.page),
            Dialog::Worksheet => worksheet(&self.sharing.form, &self.page),
            Dialog::Library => memo(scenarios::list, on.clone()),
        };
        dialog(open.title(), on, body)
    }
}
