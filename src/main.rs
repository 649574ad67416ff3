//! ReCraft Lab: the page, and the workers that read its scenarios.
//!
//! Each folder uses only the folders below it in this table, and no features use each other in a circle.
//!
//! | Folder | Job |
//! | --- | --- |
//! | `app` | the root component. It passes each message to its feature, lets time pass, and has the layout. `app/embedding` does what an embedding page asks |
//! | `features` | one folder for each feature. `model` has its values, with native tests. `view` draws them. `mod` has its state, and handles its messages |
//! | `page` | what all features share: the activity and its session, the library, the open tab and dialog, notices, the address, and the keyboard focus |
//! | `ui` | building blocks: elements, icons, buttons, dialogs |
//! | `msg` | all messages. A feature that needs another one sends a message |
//! | `activity` | what is on the stage: the user's own run, a lesson, a scenario, a question or a log |
//! | `log_session` | the log of another cluster, which you watch like a run |
//! | `work` | gives jobs to the workers |
//! | `keep` | everything that outlasts a reload: whether it belongs to the tab or to the person, and how two versions become one |
//! | `browser` | the only code that uses the browser: frames, canvas, storage, address, files |
//!
//! The run that you watch, and the meaning of each press, are in the crate `recraft-session`.
//!
//! Four more programs load on request, from `browser`: `log_reader` reads logs, `many_runs` plays searches and experiments
//! and gives marks, `markdown` parses the text of a lecture, and `unpacker` opens zips, workbooks and mails.
#![expect(
    unreachable_pub,
    reason = "a program has no outside; `pub` says what a module offers its neighbours"
)]

mod activity;
mod app;
mod browser;
mod features;
mod keep;
mod log_session;
mod msg;
mod page;
mod ui;
mod work;

fn main() {
    if !browser::serve_page(recraft_worker::serve) {
        browser::load_words();
        browser::mount::<app::App>();
    }
}
