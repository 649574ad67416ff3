//! A second, small program that looks into zips, documents, workbooks and mails. It has large libraries that only teachers need, so
//! `assets/hand-ins.js` loads it on request. It runs in a worker, because only a worker can wait for a part of a file.

use std::io::{self, BufReader, Read, Seek, SeekFrom};

use recraft_grading::Piece;
use recraft_unpacker::Unpacker;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::js_sys::Uint8Array;
use web_sys::{Blob, FileReaderSync};

/// Each access to a file takes long, so this reads many bytes at once.
const CHUNK_BYTES: usize = 64 * 1024;

fn main() {}

/// Returns the pieces of these files, in the code in which the page and its workers talk. `words` is the table of texts. With
/// `are_tables`, the files are class lists.
#[wasm_bindgen]
pub fn unpack(words: String, places: Vec<String>, files: Vec<JsValue>, are_tables: bool) -> Vec<u8> {
    // The page has already loaded the same table.
    let _ = recraft_i18n::load(words);
    let mut pieces: Vec<Piece> = Vec::new();
    let mut keep = |piece| pieces.push(piece);
    // The page stops a worker by ending it.
    let mut unpacker = Unpacker::new(&mut keep, || false);
    for (place, file) in places.into_iter().zip(files) {
        let file = file.dyn_into().map_err(|_| io::ErrorKind::NotFound.into());
        let file = file.map(|blob| BufReader::with_capacity(CHUNK_BYTES, File { blob, at: 0 }));
        if are_tables { unpacker.add_table(&place, file) } else { unpacker.add_file(&place, file) }
    }
    recraft_sim::codec::write(&pieces)
}

/// A file on the teacher's disk. The zip of a class can contain films, and be larger than the memory.
struct File {
    blob: Blob,
    at: u64,
}

impl Read for File {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = || -> Result<_, JsValue> {
            let part =
                self.blob.slice_with_f64_and_f64(self.at as f64, (self.at + buffer.len() as u64) as f64)?;
            Ok(Uint8Array::new(&FileReaderSync::new()?.read_as_array_buffer(&part)?.into()))
        };
        let bytes = read().map_err(|_| io::Error::from(io::ErrorKind::NotFound))?;
        let count = bytes.length() as usize;
        bytes.copy_to(&mut buffer[..count]);
        self.at += count as u64;
        Ok(count)
    }
}

impl Seek for File {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let at = match to {
            SeekFrom::Start(at) => Some(at),
            SeekFrom::End(by) => (self.blob.size() as u64).checked_add_signed(by),
            SeekFrom::Current(by) => self.at.checked_add_signed(by),
        };
        self.at = at.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.at)
    }
}
