//! The content of the open dialog.

use yew::prelude::*;

use crate::features::editor::view::writing;
use crate::features::help;
use crate::features::lecture::view::lecture;
use crate::features::lessons::map::map;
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
use crate::features::what_if::figure::figure;
use crate::features::what_if::view::what_if;
use crate::msg::Dialog;
use crate::ui::dialog::dialog;
use crate::ui::element::component;
use crate::ui::memo::memo;

use super::App;
use super::doors::{Room, doors};
use super::tools::tools;

impl App {
    pub fn dialog(&self) -> Html {
        let Some(open) = self.page.places.dialog else { return Html::default() };
        let on = &self.page.on;
        if self.page.is_chart_figure() {
            return figure(&self.what_if, &self.embedding.whole, on);
        }
        let body = match open {
            Dialog::Tools => tools(&self.page).into(),
            Dialog::Trace => asking(&self.reader, &self.page),
            Dialog::Search => {
                component::<Search>(search::Props { index: self.search_index(), on: on.clone() })
            }
            Dialog::Help => {
                memo(help::help, help::Props { theme: self.page.device.palette(), on: on.clone() })
            }
            Dialog::Mistakes => memo(
                settings::mistakes,
                settings::Props { settings: *self.page.session.world().settings(), on: on.clone() },
            ),
            Dialog::Writing => writing(&self.editor.writing, &self.page.library, on),
            Dialog::WhatIf => what_if(&self.what_if, on),
            Dialog::Course => map(&self.course, &self.practice, &self.page),
            Dialog::HandIn => hand_in(&self.hand_in, on),
            Dialog::Marks => marks(&self.marks, on),
            Dialog::Teachers => teachers(&self.teachers, &self.page.library, on),
            Dialog::Lecture => lecture(&self.lectures, &self.page),
            Dialog::Share => share(&self.sharing.form, on),
            Dialog::Code => whole_screen(&self.sharing.form, &self.page),
            Dialog::Worksheet => worksheet(&self.sharing.form, &self.page),
            Dialog::Library => memo(scenarios::list, on.clone()),
            Dialog::Famous => memo(scenarios::famous, on.clone()),
        };
        let has_doors = open == Dialog::Course && self.page.embedded.is_none();
        dialog(open.title(), has_doors.then(|| doors(Room::Map, on)), on, body)
    }
}
