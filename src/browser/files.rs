//! Files that the user chooses with a field, or drops on the page.

use std::rc::Rc;

use recraft_trace::plain;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::js_sys::Uint8Array;
use web_sys::{DragEvent, Event, File, FileList, HtmlInputElement};

use super::compression::unzip;
use super::dom::target;
use super::hand_ins::are_hand_ins;
use super::listen::Listener;

/// The names and texts of the files. The text is `None` if the file is too large.
pub type Given = Vec<(String, Option<String>)>;

/// Reads the files that were chosen with the field of an event. Clears the field, so that the user can choose
/// the same files again.
pub fn take_files(event: &Event, bytes_max: u32, then: impl FnOnce(Given) + 'static) {
    let Some(field) = target::<HtmlInputElement>(event) else { return };
    read(field.files(), bytes_max, then);
    field.set_value("");
}

fn read(files: Option<FileList>, bytes_max: u32, then: impl FnOnce(Given) + 'static) {
    let Some(list) = files else { return };
    let files: Vec<File> = (0..list.length()).filter_map(|place| list.get(place)).collect();
    if files.is_empty() {
        return;
    }
    spawn_local(async move {
        let mut given = Vec::new();
        for file in files {
            let fits = file.size() <= f64::from(bytes_max);
            // If a file disappears while it is read, its text is empty.
            let bytes = async {
                JsFuture::from(file.array_buffer()).await.map(|buffer| Uint8Array::new(&buffer).to_vec())
            };
            given.push((
                file.name(),
                if fits { text(bytes.await.unwrap_or_default(), bytes_max).await } else { None },
            ));
        }
        then(given);
    });
}

/// The text of a file, which can be compressed with gzip. `None` if it is too long.
async fn text(bytes: Vec<u8>, bytes_max: u32) -> Option<String> {
    const GZIP: [u8; 2] = [0x1f, 0x8b];
    if !bytes.starts_with(&GZIP) {
        return Some(plain(bytes));
    }
    let text = unzip(&bytes, bytes_max as usize).await;
    (!text.is_empty()).then(|| plain(text))
}

/// Passes files that are dropped on the page to `on_files`. Each file can have at most `bytes_max` bytes. For the
/// hand-ins of a class, `on_hand_ins` gets the event instead.
pub fn on_drop(
    bytes_max: u32,
    on_files: impl Fn(Given) + 'static,
    on_hand_ins: impl Fn(&Event) + 'static,
) -> Option<[Listener; 2]> {
    let window = super::window()?;
    let on_files = Rc::new(on_files);
    let over = Listener::new(&window, "dragover", |event| {
        if holds_files(&event) {
            // Otherwise, the browser would open the file.
            event.prevent_default();
        }
    });
    let dropped = Listener::new(&window, "drop", move |event| {
        if !holds_files(&event) {
            return;
        }
        event.prevent_default();
        let Some(dropped) = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer) else { return };
        if are_hand_ins(&dropped) {
            return on_hand_ins(&event);
        }
        let on_files = on_files.clone();
        read(dropped.files(), bytes_max, move |given| on_files(given));
    });
    Some([over, dropped])
}

fn holds_files(event: &Event) -> bool {
    let data = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    data.is_some_and(|data| data.types().includes(&"Files".into(), 0))
}
