//! Compresses and decompresses with the browser (deflate, RFC 1951), which needs no extra code in the page.
//! The browser's streams are asynchronous, so the result goes to a callback.

use recraft_share::LinkError;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::js_sys::{Array, Function, Reflect, Uint8Array, global};
use web_sys::{Blob, ReadableStreamDefaultReader, ReadableWritablePair};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    Pack,
    Unpack,
}

/// Decompresses a file in the format gzip. The result is empty if it would have more than `max` bytes. If the end
/// of the file is missing or damaged, its beginning is kept.
pub async fn unzip(bytes: &[u8], max: usize) -> Vec<u8> {
    let Some(reader) = reader("DecompressionStream", "gzip", bytes) else { return Vec::new() };
    let mut out = Vec::new();
    if read(&reader, max, &mut out).await == Err(LinkError::TooLong) {
        out.clear();
    }
    out
}

/// Compresses or decompresses, and passes the result to `then`. The result can have at most `max` bytes.
pub fn pack(way: Way, bytes: Vec<u8>, max: usize, then: impl FnOnce(Result<Vec<u8>, LinkError>) + 'static) {
    spawn_local(async move {
        let name = match way {
            Way::Pack => "CompressionStream",
            Way::Unpack => "DecompressionStream",
        };
        let mut out = Vec::new();
        let made = match reader(name, "deflate-raw", &bytes) {
            Some(reader) => read(&reader, max, &mut out).await,
            None => Err(LinkError::Packed),
        };
        then(made.map(|()| out));
    });
}

/// Opens one of the browser's streams. The code finds them by name, because the bindings still call them
/// unstable. They are standard now: https://compression.spec.whatwg.org
fn reader(name: &str, format: &str, bytes: &[u8]) -> Option<ReadableStreamDefaultReader> {
    let stream = Reflect::get(&global(), &name.into()).ok()?.dyn_into::<Function>().ok()?;
    let stream = Reflect::construct(&stream, &Array::of1(&format.into())).ok()?;
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes))).ok()?;
    blob.stream().pipe_through(stream.unchecked_ref::<ReadableWritablePair>()).get_reader().dyn_into().ok()
}

async fn read(reader: &ReadableStreamDefaultReader, max: usize, out: &mut Vec<u8>) -> Result<(), LinkError> {
    let part = |step: &JsValue, name: &str| Reflect::get(step, &name.into()).unwrap_or(JsValue::UNDEFINED);
    loop {
        let step = JsFuture::from(reader.read()).await.map_err(|_| LinkError::Spoilt)?;
        if part(&step, "done").is_truthy() {
            return Ok(());
        }
        let bytes = part(&step, "value").dyn_into::<Uint8Array>().map_err(|_| LinkError::Spoilt)?;
        if out.len() + bytes.length() as usize > max {
            // It does not matter whether this succeeds.
            drop(reader.cancel());
            return Err(LinkError::TooLong);
        }
        out.extend(bytes.to_vec());
    }
}
