//! The whole page in a native test. It has no picture, no style sheets and no keyboard focus.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use recraft_session::Session;
use recraft_sim::codec::{read_own, write};
use recraft_worker::{Answer, Request};
use yew::Callback;

use crate::activity::{Asker, StartAt};
use crate::app::{App, keys, start};
use crate::browser::simulated::{self, BROWSER, Browser};
use crate::browser::{FIELDS, Field, KeyPress, Peer, now_ms};
use crate::keep;
use crate::msg::{Dialog, LectureMsg, Msg, PresentationMsg};
use crate::ui::element::controls::{self, Controls};

const FRAME_MS: f64 = 50.0;
/// No step of a lesson plays for longer.
const FRAMES_MAX: usize = 1_000;

pub struct Lab {
    pub app: App,
    messages: Rc<RefCell<VecDeque<Msg>>>,
}

impl Lab {
    /// Opens a URL in a new browser, and waits until it has loaded. `embed?…` is a figure.
    pub fn open(url: &str) -> Self {
        let mut lab = Self::loading(url);
        lab.receive_responses();
        lab.pass_reaction_time();
        lab
    }

    /// The same, but the network has not responded yet.
    pub fn loading(url: &str) -> Self {
        keep::clear();
        let place = url.trim_start_matches("embed").to_owned();
        BROWSER.set(Browser { place, is_embedded: url.starts_with("embed"), ..Browser::default() });
        Self::start()
    }

    /// Opens a URL in a tab of the same browser.
    pub fn in_tab(tab: usize, url: &str) -> Self {
        keep::use_tab(tab);
        simulated::replace_entry(None, url);
        let mut lab = Self::start();
        lab.wait();
        lab
    }

    fn start() -> Self {
        BROWSER.with_borrow_mut(|browser| browser.opened_at_us += 1_000_000);
        let messages = Rc::new(RefCell::new(VecDeque::new()));
        let queue = messages.clone();
        let app = start::app(&Callback::from(move |msg| queue.borrow_mut().push_back(msg)));
        let mut lab = Self { app, messages };
        lab.handle_messages();
        lab
    }

    /// Opens a scenario, as its link does.
    pub fn with_scenario(text: &str) -> Self {
        let mut lab = Self::open("?preset=three");
        lab.open_text(text);
        lab
    }

    pub fn open_text(&mut self, text: &str) {
        let request = Request::Play { text: text.into(), edition: None };
        recraft_worker::serve(&write(&request), &mut |bytes| match read_own(bytes).unwrap() {
            Answer::Played(played) => self.app.page.open_scenario(played, Asker::Reader, StartAt::Beginning),
            other => panic!("{other:?}"),
        });
        self.wait();
    }

    pub fn with_lecture(text: &str) -> Self {
        let mut lab = Self::open("?preset=three");
        lab.send(Msg::Lecture(LectureMsg::Open(Some(text.into()))));
        lab.send(Msg::Presentation(PresentationMsg::At(0)));
        lab.wait();
        lab
    }

    pub const fn session(&self) -> &Session {
        &self.app.page.session
    }

    pub fn controls(&self) -> Controls {
        controls::of(|| self.app.html())
    }

    /// The text of the element with this id. Empty if there is none.
    pub fn text(&self, id: &str) -> String {
        self.controls().remove(id).map_or_default(|control| control.text)
    }

    pub fn has(&self, id: &str) -> bool {
        self.controls().contains_key(id)
    }

    /// The text of the whole page.
    pub fn page_text(&self) -> String {
        controls::text(&self.app.html())
    }

    #[track_caller]
    pub fn assert_says(&self, words: &str) {
        let text = self.page_text();
        assert!(text.contains(words), "“{words}” is not on the page: {text}");
    }

    /// The text in the field with this id. Empty if there is none.
    pub fn value(&self, id: &str) -> String {
        self.controls().remove(id).map_or_default(|control| control.value)
    }

    /// Replaces the text in a field, leaves the field, and waits.
    #[track_caller]
    pub fn fill(&mut self, id: &str, text: &str) {
        let listeners = self.controls().remove(id).map_or_default(|control| control.on_typing);
        assert!(!listeners.is_empty(), "the page has no field {id}");
        BROWSER.with_borrow_mut(|browser| browser.typed = text.to_owned());
        for listener in listeners {
            listener.handle(simulated::event());
            self.handle_messages();
        }
        self.wait();
    }

    /// Opens a dialog, whichever menu leads to it.
    pub fn open_dialog(&mut self, dialog: Dialog) {
        self.send(Msg::Open(Some(dialog)));
        self.wait();
    }

    /// Loads another URL in this tab, and returns with Back. Each of these starts the page again.
    pub fn visit_and_return(&mut self, url: &str) {
        self.send(Msg::Leave);
        simulated::navigate(url);
        *self = Self::start();
        self.wait();
        self.send(Msg::Leave);
        simulated::go(true);
        *self = Self::start();
        self.wait();
    }

    /// Gives these inputs, and waits after each one that does not end with `!`.
    #[track_caller]
    pub fn run(&mut self, inputs: &str) {
        for input in inputs.split_whitespace() {
            assert!(self.give(input.trim_end_matches('!')), "the page has no button {input}");
            if !input.ends_with('!') {
                self.wait();
            }
        }
    }

    /// Gives one input: a key, `#id` for a click, `host:…` for a request, `wait`, `reload`, `back`, `forward`, `reduce-motion` or
    /// `narrow`. Returns `false` if there is no such button.
    pub fn give(&mut self, input: &str) -> bool {
        if let Some(id) = input.strip_prefix('#') {
            return self.click(id);
        }
        if let Some(request) = input.strip_prefix("host:") {
            self.request(request);
            return true;
        }
        match input {
            "wait" => {}
            "reduce-motion" => BROWSER.with_borrow_mut(|browser| browser.reduces_motion = true),
            "narrow" => {
                BROWSER.with_borrow_mut(|browser| browser.is_narrow = true);
                self.send(Msg::Resized);
            }
            "reload" => {
                self.send(Msg::Leave);
                *self = Self::start();
            }
            "back" | "forward" => self.send(Msg::Entry(simulated::go(input == "back"))),
            "Space" => self.press(" "),
            key => self.press(key),
        }
        true
    }

    fn press(&mut self, key: &str) {
        let press = KeyPress { key: key.into(), on_control: false };
        assert!(keys::is_ours(&press), "the page does not use the key {key}");
        self.send(Msg::Key(press));
    }

    fn click(&mut self, id: &str) -> bool {
        let Some(listener) = self.controls().remove(id).and_then(|control| control.on_click) else {
            return false;
        };
        listener.handle(simulated::event());
        self.handle_messages();
        true
    }

    /// `request` is a type, or a type and its field `to`, such as `step=caption`.
    fn request(&mut self, request: &str) {
        let (kind, to) = request.split_once('=').unwrap_or((request, ""));
        let fields = FIELDS.map(|name| match name {
            "recraft" => Field::Number(1.0),
            "type" => Field::Text(kind.into()),
            "to" if !to.is_empty() => to.parse().map_or_else(|_| Field::Text(to.into()), Field::Number),
            _ => Field::Missing,
        });
        self.send(Msg::HostRequest(Peer::OWN_FRAME, Box::new(fields)));
    }

    pub fn send(&mut self, msg: Msg) {
        self.messages.borrow_mut().push_back(msg);
        self.handle_messages();
    }

    fn handle_messages(&mut self) {
        loop {
            let Some(msg) = self.messages.borrow_mut().pop_front() else { return };
            self.app.handle(msg);
        }
    }

    fn receive_responses(&mut self) {
        loop {
            let responses = BROWSER.with_borrow_mut(|browser| std::mem::take(&mut browser.responses));
            if responses.is_empty() {
                return;
            }
            for respond in responses {
                respond();
                self.handle_messages();
            }
        }
    }

    /// Waits as a calm reader does: until everything has loaded and the run has arrived, and a second more.
    pub fn wait(&mut self) {
        self.receive_responses();
        while self.app.page.activities.is_returning() || self.session().is_busy() {
            self.send(Msg::Frame(now_ms()));
        }
        self.play_frames(FRAMES_MAX);
        self.pass_reaction_time();
    }

    /// Lets the run play towards its next stop, for at most this number of frames.
    pub fn play_frames(&mut self, count: usize) {
        for _ in 0..count {
            if self.session().playback().glides_to().is_none() && !self.session().starts_soon() {
                break;
            }
            BROWSER.with_borrow_mut(|browser| browser.now_ms += FRAME_MS);
            self.app.page.session.advance(FRAME_MS);
        }
        self.app.refresh();
        self.handle_messages();
    }

    fn pass_reaction_time(&mut self) {
        self.app.refresh();
        BROWSER.with_borrow_mut(|browser| browser.now_ms += 1_000.0);
    }
}
