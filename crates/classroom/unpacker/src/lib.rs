//! Looks into the containers that students send and learning platforms export: mails, documents and zips.
//!
//! The command line and the page use this code. The page loads it on request, as a program of its own, because the
//! libraries and their tables of text encodings are large. [`recraft_grading`] gets only text.

mod encoding;

use std::io::{self, Cursor, Read, Seek};

use calamine::Reader;
use mail_parser::mailbox::mbox::{Message, MessageIterator};
use mail_parser::{MessageParser, MessagePart, PartFlags, PartKind};
use recraft_grading::{ClassList, Piece, Reading};
use recraft_i18n::t;

use crate::encoding::text_of;

/// Larger files are not read. A file with all hand-ins of a class is far smaller.
pub const BYTES_MAX: u64 = 32_000_000;
/// All files of all zips can have so many bytes together. Pictures and films do not count.
const UNPACKED_MAX: u64 = 300_000_000;
/// How many zips and mails can be inside each other. A Word document is a zip, too.
const DEPTH_MAX: u32 = 4;
/// Files that contain no text. They are not read.
const MEDIA: [&str; 16] = [
    "png", "jpg", "jpeg", "gif", "heic", "webp", "bmp", "tif", "tiff", "mp4", "mov", "webm", "avi", "mkv",
    "mp3", "m4a",
];

/// Turns files into [`Piece`]s. It looks for no codes, so that the page can load it as a small program of its own.
pub struct Unpacker<'a> {
    take: &'a mut dyn FnMut(Piece),
    stops: fn() -> bool,
    /// The bytes that all zips have given so far.
    unpacked: u64,
}

impl<'a> Unpacker<'a> {
    /// `take` gets each piece at once. `stops` says whether to stop now.
    pub fn new(take: &'a mut dyn FnMut(Piece), stops: fn() -> bool) -> Self {
        Self { take, stops, unpacked: 0 }
    }

    /// Looks into a file, or notes why it could not be opened. Only a zip can be larger than [`BYTES_MAX`].
    pub fn add_file(&mut self, place: &str, file: io::Result<impl Read + Seek>) {
        if let Err(error) = file.and_then(|file| self.read(place, file)) {
            self.fail(place, t!("This file cannot be read: {error}.", error = error.to_string()));
        }
    }

    /// Reads a class list. Its only piece has its readings, or the reason why it has none.
    pub fn add_table(&mut self, place: &str, file: io::Result<impl Read>) {
        let mut bytes = Vec::new();
        let table = match file.and_then(|file| file.take(BYTES_MAX + 1).read_to_end(&mut bytes)) {
            Ok(length) if length as u64 > BYTES_MAX => Err(too_large()),
            Ok(_) => table_of(&bytes, None).map_err(|why| t!("The class list cannot be read: {why}.", why)),
            Err(error) => Err(t!("This file cannot be read: {error}.", error = error.to_string())),
        };
        match table {
            Ok(readings) => (self.take)(Piece::Table { place: place.to_owned(), readings }),
            Err(why) => self.fail(place, why),
        }
    }

    fn read(&mut self, place: &str, mut file: impl Read + Seek) -> io::Result<()> {
        if is_of_system(place) {
            return Ok(());
        }
        let mut bytes = Vec::new();
        file.by_ref().take(4).read_to_end(&mut bytes)?;
        if is_zip(&bytes) {
            self.unpack_zip(place, "", file, 0);
        } else if is_media(place) {
            self.add_text(place, "", String::new());
        } else {
            file.take(BYTES_MAX).read_to_end(&mut bytes)?;
            if bytes.len() as u64 > BYTES_MAX {
                self.fail(place, too_large());
            } else {
                self.unpack_file(place, "", bytes, 0);
            }
        }
        Ok(())
    }

    /// Notes that a file cannot be read.
    pub fn fail(&mut self, place: &str, why: impl Into<String>) {
        (self.take)(Piece::Problem { place: place.to_owned(), why: why.into() });
    }

    fn add_text(&mut self, place: &str, sender: &str, text: String) {
        (self.take)(Piece::Text { place: place.to_owned(), sender: sender.to_owned(), text });
    }

    fn unpack_file(&mut self, place: &str, sender: &str, bytes: Vec<u8>, depth: u32) {
        if is_of_system(place) || (self.stops)() {
            return;
        }
        if is_zip(&bytes) {
            return self.unpack_zip(place, sender, Cursor::new(bytes), depth);
        }
        // An editor can put a byte order mark before the first field of a saved mail.
        let mail = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
        if is_mail(mail) && depth < DEPTH_MAX {
            return self.unpack_mails(place, mail, depth);
        }
        self.add_text(place, sender, text_of(&bytes));
    }

    /// The mails in a file. Their texts and attachments are decoded.
    fn unpack_mails(&mut self, place: &str, bytes: &[u8], depth: u32) {
        let is_box = bytes.starts_with(b"From ");
        let mails: Vec<Vec<u8>> = if is_box {
            MessageIterator::new(bytes).filter_map(Result::ok).map(Message::unwrap_contents).collect()
        } else {
            vec![bytes.to_vec()]
        };
        for (number, mail) in mails.iter().enumerate() {
            let place = if mails.len() == 1 {
                place.to_owned()
            } else {
                t!("{place}, email {number}", place, number = number + 1)
            };
            let Some(mail) = MessageParser::default().parse(mail) else {
                self.fail(&place, t!("This email cannot be read. Save the code as a text file."));
                continue;
            };
            // The parser has limits of its own, and does not decode what lies beyond them.
            if mail.root().parts().any(|part| part.flags().contains(PartFlags::LIMIT_REACHED)) {
                self.fail(&place, t!("This email cannot be read. Save the code as a text file."));
            }
            let from = mail.from().and_then(|from| from.first()?.address()).unwrap_or_default();
            let parts = mail.root().parts().filter_map(content_of).collect();
            self.unpack_parts(&place, from, parts, depth);
        }
    }

    fn unpack_parts(&mut self, place: &str, sender: &str, parts: Vec<Vec<u8>>, depth: u32) {
        (self.take)(Piece::Begin);
        for bytes in parts {
            self.unpack_file(place, sender, bytes, depth + 1);
        }
        (self.take)(Piece::End { place: place.to_owned(), sender: sender.to_owned() });
    }

    /// The files in a zip. The parts of a document are one file.
    fn unpack_zip(&mut self, place: &str, sender: &str, zip: impl Read + Seek, depth: u32) {
        if depth >= DEPTH_MAX {
            return self.fail(place, t!("This zip is inside too many others. Unpack the outer ones."));
        }
        let mut zip = match zip::ZipArchive::new(zip) {
            Ok(zip) => zip,
            Err(error) => {
                return self.fail(place, t!("This file cannot be read: {error}.", error = error.to_string()));
            }
        };
        let is_document =
            ["[Content_Types].xml", "mimetype"].iter().any(|name| zip.index_for_name(name).is_some());
        let mut parts = Vec::new();
        for (number, name) in names_in(&zip).into_iter().enumerate() {
            if (self.stops)() {
                return;
            }
            let inner = if is_document { place.to_owned() } else { format!("{place}/{name}") };
            if name.ends_with('/') || is_of_system(&name) {
                continue;
            }
            if is_media(&name) {
                if !is_document {
                    self.add_text(&inner, sender, String::new());
                }
                continue;
            }
            if self.unpacked > UNPACKED_MAX {
                let limit = UNPACKED_MAX / 1_000_000;
                return self.fail(
                    place,
                    t!(
                        "All zips together have more than {limit} MB. Unpack this one, and use its folder.",
                        limit
                    ),
                );
            }
            let mut bytes = Vec::new();
            let read = match zip.by_index(number) {
                Err(error) => Err(error.to_string()),
                Ok(file) => {
                    file.take(BYTES_MAX + 1).read_to_end(&mut bytes).map_err(|error| error.to_string())
                }
            };
            self.unpacked += bytes.len() as u64;
            match read {
                Err(why) => {
                    self.fail(
                        &inner,
                        t!("This file in a zip cannot be unpacked: {why}. Unpack the zip yourself.", why),
                    );
                }
                Ok(_) if bytes.len() as u64 > BYTES_MAX => self.fail(&inner, too_large()),
                Ok(_) if is_document => parts.push(bytes),
                Ok(_) => self.unpack_file(&inner, sender, bytes, depth + 1),
            }
        }
        if is_document {
            self.unpack_parts(place, sender, parts, depth);
        }
    }
}

/// The names of the files in a zip. Those that are not UTF-8 are from one system, so they have one encoding.
fn names_in(zip: &zip::ZipArchive<impl Read + Seek>) -> Vec<String> {
    let raw_name = |number| zip.by_index_data(number).map_or_default(|file| file.name_raw().to_vec());
    let is_utf8 = |name: &[u8]| str::from_utf8(name).is_ok();
    let others: Vec<Vec<u8>> = (0..zip.len()).map(raw_name).filter(|name| !is_utf8(name)).collect();
    let encoding = encoding::of_zip_names(&others.join(&b'\n'));
    let name = |number: usize| {
        let raw = raw_name(number);
        match (encoding, zip.name_for_index(number)) {
            (Some(encoding), _) if !is_utf8(&raw) => {
                encoding.decode_without_bom_handling(&raw).0.into_owned()
            }
            (_, Some(Ok(name))) => name.into_owned(),
            _ => number.to_string(),
        }
    };
    (0..zip.len()).map(name).collect()
}

/// A table as text for [`ClassList::read`]. If its encoding is neither clear nor named, there can be several readings. The
/// first one is the most likely.
///
/// # Errors
/// If it is no text in this encoding, or a workbook that cannot be read.
pub fn table_of(bytes: &[u8], encoding: Option<&str>) -> Result<Vec<Reading>, String> {
    // The second one is the beginning of a file of old versions of Excel.
    if is_zip(bytes) || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Ok(vec![Reading::certain(encoding::with_bom(&best_sheet(bytes)?))]);
    }
    match encoding {
        Some(label) => Ok(vec![encoding::reading_in(bytes, label)?]),
        None => encoding::readings(bytes),
    }
}

/// The sheet of a workbook that looks most like a class list, as CSV.
fn best_sheet(bytes: &[u8]) -> Result<String, String> {
    let mut workbook = calamine::open_workbook_auto_from_rs(Cursor::new(bytes)).map_err(|_| {
        t!("this is not a workbook, or it is damaged or has a password. Save the list as CSV")
    })?;
    let mut best = String::new();
    let mut best_fit = None;
    let sheets = workbook.sheets_metadata().to_vec();
    for sheet in sheets.iter().filter(|sheet| sheet.visible == calamine::SheetVisible::Visible) {
        let Ok(cells) = workbook.worksheet_range(&sheet.name) else { continue };
        let quoted = |cell: &calamine::Data| format!("\"{}\"", cell.to_string().replace('"', "\"\""));
        let text: String =
            cells.rows().map(|row| row.iter().map(quoted).collect::<Vec<_>>().join(",") + "\n").collect();
        let fit = ClassList::read(&text).ok().map(|class| class.plausibility());
        if fit > best_fit {
            best = text;
            best_fit = fit;
        }
    }
    Ok(best)
}

/// Why a file was not read.
fn too_large() -> String {
    t!("This file has more than {limit} MB, so it was not read.", limit = BYTES_MAX / 1_000_000)
}

fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

/// Whether the name is that of a picture, a film or a recording.
fn is_media(name: &str) -> bool {
    let ending = name.rsplit('.').next().unwrap_or_default();
    MEDIA.iter().any(|media| ending.eq_ignore_ascii_case(media))
}

/// Whether a system puts such files into folders and zips by itself.
fn is_of_system(place: &str) -> bool {
    let name = place.rsplit(['/', '\\']).next().unwrap_or(place);
    name.starts_with('.') || name == "Thumbs.db" || name == "desktop.ini" || place.contains("__MACOSX")
}

/// The decoded content of a part of a mail. A part that only groups other parts has none.
fn content_of(part: MessagePart<'_>) -> Option<Vec<u8>> {
    match part.kind() {
        PartKind::Text | PartKind::Html => Some(part.text()?.into_owned().into_bytes()),
        PartKind::Binary | PartKind::InlineBinary => Some(part.decoded().into_owned()),
        PartKind::Message(mail) => Some(mail.raw().to_vec()),
        PartKind::Multipart => None,
    }
}

/// Whether it is a mail that contains something in another coding. Other mails are read as text.
fn is_mail(bytes: &[u8]) -> bool {
    // Servers put their own fields first, so the head often has more than 10 kB. It ends at the first empty line. Lines
    // near the beginning count, too: a mailbox can begin with a mail that is plain text.
    let lines = || bytes.split_inclusive(|&byte| byte == b'\n');
    let head_bytes: usize = lines().take_while(|line| !line.trim_ascii().is_empty()).map(<[u8]>::len).sum();
    let head = &bytes[..head_bytes.max(4_096).min(bytes.len())];
    let has = |name: &str| {
        let mut lines = head.split(|&byte| byte == b'\n');
        lines.any(|line| {
            line.get(..name.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(name.as_bytes()))
        })
    };
    has("From") && (has("MIME-Version:") || has("Content-Type:"))
}
