//! The sample log, for visitors who have none of their own: three members of a real etcd, which were crashed and frozen.

use recraft_i18n::t;
use yew::Callback;

use crate::browser;
use crate::msg::{Dialog, LogMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button};
use crate::ui::press::press;

use super::LogReader;

/// `cargo xtask` writes it. Each log in it begins with its name on a line, and ends with [`ENDS`].
const FILE: &str = "./sample-log.txt";
const ENDS: char = '\u{c}';

pub fn sample_button(id: &'static str, on: &Callback<Msg>) -> Element {
    button("button")
        .id(id)
        .title(t!("Three members of a real etcd lose their leader several times"))
        .on_click(press(on, Msg::Log(LogMsg::Sample)))
        .child(t!("Try a sample log"))
}

impl LogReader {
    pub(super) fn fetch_sample(&mut self, page: &mut Page) {
        self.stop();
        self.awaits_sample = true;
        // The dialog says that the log is being read, or why it cannot be.
        page.places.open(Some(Dialog::Trace));
        let on = page.on.clone();
        browser::fetch(FILE, move |file| on.emit(Msg::Log(LogMsg::SampleFetched(file))));
    }

    pub(super) fn open_sample(&mut self, file: Option<&str>, page: &mut Page) {
        let is_wanted = std::mem::take(&mut self.awaits_sample) && page.places.dialog == Some(Dialog::Trace);
        if !is_wanted {
            return;
        }
        let Some(file) = file else {
            return self.refuse(
                t!("The sample log could not be loaded. Check your connection and try again.").into(),
            );
        };
        let logs = file.split(ENDS).filter_map(|log| log.split_once('\n'));
        self.open(logs.map(|(name, text)| (name.into(), Some(text.into()))).collect(), page);
    }
}
