//! The only modules that use `web_sys`, `js_sys`, `wasm_bindgen` or gloo.
//!
//! Each one is a thin adapter that cleans up when it is dropped: it removes listeners, and cancels timers and
//! frames. These modules do not decide anything about the run or the page.

#![cfg_attr(test, expect(dead_code, reason = "native tests replace some adapters"))]

mod address;
mod arrival_mark;
mod canvas;
mod clipboard;
mod composition;
mod compression;
mod dom;
mod double_click;
mod fetch;
mod files;
mod focus;
mod frame;
mod hand_ins;
mod host;
mod keys;
mod listen;
mod markdown_parser;
mod media;
mod memory;
mod message;
mod picture;
mod pointer;
mod pointer_activity;
mod random;
mod result;
mod save;
mod sections;
mod serve;
#[cfg(test)]
pub mod simulated;
mod stage;
mod stopwatch;
pub mod storage;
mod text_area;
mod update;
mod words;
mod worker;

pub use address::{Home, address, fragment, home, is_framed, on_entry, on_fragment, on_leave, whole_lab};
pub use arrival_mark::mark_arrival;
pub use clipboard::{copy, copy_from};
pub use composition::{protect_composition, text_in_composition};
pub use compression::Way;
pub use dom::{
    capture, click_link, focus, focus_next_button, focus_sibling, focused_id, has_focused_button,
    height_below, is_hovered, mark_ready, mount, overflow, part_of_width, press_focused_button, print,
    scroll_by, scroll_page, scroll_to_end, scroll_to_start, set_theme, set_title, set_variable, show,
    show_choice, show_within, take_choice, take_place_of_film, take_time_of_film, text_of_field, title,
};
pub use double_click::guard_double_clicks;
pub use files::{Given, on_drop, take_files};
pub use focus::FocusKeeper;
pub use hand_ins::unpack_hand_ins;
pub use host::{Host, Peer, is_origin};
pub use keys::{KeyPress, close_popup, on_key};
pub use listen::Listener;
pub use media::on_print;
pub use memory::held;
pub use message::{FIELDS, Field, Fields, TEXT_MAX, TRACE_MAX, VERSION, Value, is_ours};
pub use picture::{Recorded, VideoRecorder, save_png};
pub use pointer::{pin, pressed, pressed_beside, wheel};
pub use pointer_activity::watch_pointer_activity;
pub use sections::{SectionKeeper, show_section};
pub use serve::serve_page;
pub use stage::Stage;
pub use stopwatch::{Stopwatch, timed};
pub use text_area::{put_before_caret, replace_text, select_in, text_and_caret};
pub use update::on_outdated;
pub use words::{english_files, languages, lessons, load_words, missing_language, reload_with, scenarios};
pub use worker::{WorkFailure, cores, read_log_here};

#[cfg(not(test))]
pub use {
    address::{entry, place, push_entry, query, replace_entry},
    compression::pack,
    dom::value_of,
    fetch::fetch,
    frame::FrameLoop,
    gloo_timers::callback::Timeout,
    host::is_embedded,
    markdown_parser::MarkdownParser,
    media::Media,
    pointer::click_count,
    random::fresh_seed,
    result::tell_result,
    save::save,
    sections::prevent_default,
    update::prepare_update,
    words::reload,
    worker::{Worker, now_ms, opened_at_us},
};

#[cfg(test)]
pub use simulated::{
    FrameLoop, MarkdownParser, Media, Timeout, Worker, click_count, entry, fetch, fresh_seed, is_embedded,
    now_ms, opened_at_us, pack, place, prepare_update, prevent_default, push_entry, query, reload,
    replace_entry, save, tell_result, value_of,
};

/// The milliseconds since 1970. Unlike [`now_ms`], they can be compared across tabs and visits.
pub fn wall_clock_ms() -> u64 {
    opened_at_us() / 1_000 + now_ms() as u64
}

pub const DAY_MS: u64 = 86_400_000;

/// The present day, counted from 1970 (UTC).
pub fn today() -> u32 {
    (wall_clock_ms() / DAY_MS) as u32
}

/// The page's window. Native tests have none, so most adapters do nothing there.
fn window() -> Option<web_sys::Window> {
    if cfg!(target_arch = "wasm32") { web_sys::window() } else { None }
}
