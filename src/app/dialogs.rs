//! The content of the open page and of the open dialog.

use yew::prelude::*;

use crate::features::editor::view::writing;
use crate::features::examples::view::examples;
use crate::features::help;
use crate::features::lecture::view::lecture;
use crate::features::lessons::map::map;
use crate::features::log_reader::asking;
use crate::features::marks::view::marks;
use crate::features::search::{self, Search};
use crate::features::settings::view as settings;
use crate::features::sharing::qr::whole_screen;
use crate::features::sharing::view::share;
use crate::features::sharing::worksheet::worksheet;
use crate::features::tasks::hand_in::hand_in;
use crate::features::teachers::page::teach;
use crate::features::what_if::figure::figure;
use crate::features::what_if::view::what_if;
use crate::msg::Dialog;
use crate::ui::dialog::{dialog, page};
use crate::ui::element::{component, fragment};
use crate::ui::memo::memo;

use super::App;
use super::header::page_header;

impl App {
    pub fn dialog(&self) -> Html {
        let Some(open) = self.page.places.dialog else { return Html::default() };
        let on = &self.page.on;
        if self.page.is_chart_figure() {
            return figure(&self.what_if, &self.embedding.whole, on);
        }
        let is_covered = !open.is_page();
        let behind = self.page.places.page().map(|shown| {
            page(shown.title(), page_header(shown, is_covered, &self.page), self.body_of(shown), is_covered)
        });
        let in_front = is_covered.then(|| dialog(open.title(), on, self.body_of(open)));
        fragment().child(behind).child(in_front).into()
    }

    fn body_of(&self, open: Dialog) -> Html {
        let on = &self.page.on;
        match open {
            Dialog::Trace => asking(&self.reader, &self.page),
            Dialog::Search => {
                component::<Search>(search::Props { index: self.search_index(), on: on.clone() })
            }
            Dialog::Help => memo(help::help, help::Props::of(&self.page)),
            Dialog::Mistakes => memo(
                settings::mistakes,
                settings::Props { settings: *self.page.session.world().settings(), on: on.clone() },
            ),
            Dialog::Writing => writing(&self.editor.writing, &self.page.library, on),
            Dialog::WhatIf => what_if(&self.what_if, on),
            Dialog::Course => map(&self.course, &self.practice, self.hand_in.works(), &self.page),
            Dialog::HandIn => hand_in(&self.hand_in, on),
            Dialog::Marks => marks(&self.marks, on),
            Dialog::Teach => teach(&self.teachers, &self.page),
            Dialog::Lecture => lecture(&self.lectures, &self.page),
            Dialog::Share => share(&self.sharing.form, on),
            Dialog::Code => whole_screen(&self.sharing.form, &self.page),
            Dialog::Worksheet => worksheet(&self.sharing.form, &self.page),
            Dialog::Examples => examples(&self.page),
        }
    }
}
