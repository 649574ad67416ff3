//! Turns the bytes of a file into text. Excel and old programs write the encoding of their system, and do not name it.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;
use recraft_grading::{BOM, Reading};
use recraft_i18n::t;
use recraft_share::hand_in::MARK;

/// The detector is slow, and so many bytes are enough for it.
const DETECTED_BYTES: usize = 64 * 1024;
/// A larger table gets only one reading, because each is a whole copy. A list of 5,000 students is smaller.
const SEVERAL_READINGS_MAX: usize = 1_000_000;
/// The encodings in which Excel saves CSV on Windows and on a Mac.
const OF_EXCEL: [&Encoding; 15] = [
    encoding_rs::WINDOWS_1252,
    encoding_rs::WINDOWS_1250,
    encoding_rs::MACINTOSH,
    encoding_rs::GBK,
    encoding_rs::SHIFT_JIS,
    encoding_rs::EUC_KR,
    encoding_rs::BIG5,
    encoding_rs::WINDOWS_1251,
    encoding_rs::WINDOWS_1253,
    encoding_rs::WINDOWS_1254,
    encoding_rs::WINDOWS_1255,
    encoding_rs::WINDOWS_1256,
    encoding_rs::WINDOWS_1257,
    encoding_rs::WINDOWS_1258,
    encoding_rs::WINDOWS_874,
];
/// The letters outside ASCII of the languages of Windows-1250: Czech, Slovak, Polish, Hungarian, Croatian with Slovene, and
/// Romanian.
const CENTRAL_ALPHABETS: [&str; 6] =
    ["áčďéěíňóřšťúůýž", "áäčďéíĺľňóôŕšťúýž", "ąćęłńóśźż", "áéíóöőúüű", "čćđšž", "ăâîşţ"];

fn guess(bytes: &[u8]) -> &'static Encoding {
    // ASCII says nothing, except for the letters just before another one.
    let rest = &bytes[Encoding::ascii_valid_up_to(bytes).saturating_sub(64)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&rest[..rest.len().min(DETECTED_BYTES)], rest.len() <= DETECTED_BYTES);
    detector.guess(None, Utf8Detection::Deny)
}

/// The detector expects a text in one language, but the names of a class come from many. A few names like `Šimon` make it
/// take Windows-1252 for Windows-1250, although both have this letter, and then `Cœur` becomes `Cśur`. So if the letters are
/// not those of one language, it is asked again, only about the words in which the two differ.
fn guess_for_names(bytes: &[u8]) -> &'static Encoding {
    let central = encoding_rs::WINDOWS_1250;
    let western = encoding_rs::WINDOWS_1252;
    let first = guess(bytes);
    if first != central || has_one_central_alphabet(&central.decode_without_bom_handling(bytes).0) {
        return first;
    }
    let words = bytes.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic());
    let differs =
        |word: &&[u8]| central.decode_without_bom_handling(word) != western.decode_without_bom_handling(word);
    // The detector also judges how a word ends, so the last one needs its space, too.
    let disputed: Vec<u8> = words.filter(differs).flat_map(|word| [word, b" "].concat()).collect();
    if guess(&disputed) == western { western } else { central }
}

/// Whether one language has nine of ten of the letters outside ASCII. A few students come from elsewhere.
fn has_one_central_alphabet(text: &str) -> bool {
    let letters: Vec<char> =
        text.to_lowercase().chars().filter(|c| !c.is_ascii() && c.is_alphabetic()).collect();
    CENTRAL_ALPHABETS.iter().any(|alphabet| {
        let known = letters.iter().filter(|&&letter| alphabet.contains(letter)).count();
        10 * known >= 9 * letters.len()
    })
}

/// `None` if the bytes cannot be a text in this encoding.
fn decode(bytes: &[u8], encoding: &'static Encoding) -> Option<String> {
    let text = encoding.decode_without_bom_handling_and_without_replacement(bytes)?;
    // The encodings of Windows give these control characters for bytes that they do not use.
    if text.contains(|c| matches!(c, '\u{80}'..='\u{9f}')) {
        return None;
    }
    Some(text.into_owned())
}

/// The text of a hand-in or a task. Each file has one, because a damaged file can still contain a whole code.
pub(crate) fn text_of(bytes: &[u8]) -> String {
    if let Ok(text) = recraft_scenario::decode(bytes.to_vec()) {
        return text;
    }
    // A byte order mark counts more than the encoding that is named here.
    let western = encoding_rs::WINDOWS_1252.decode(bytes).0;
    if Encoding::for_bom(bytes).is_some() {
        return western.into_owned();
    }
    // A wrong guess can join the first letter of a code with the byte before it.
    let keeps_codes = |text: &String| text.matches(MARK).count() == western.matches(MARK).count();
    decode(bytes, guess(bytes)).filter(keeps_codes).unwrap_or_else(|| western.into_owned())
}

/// The different texts that a table can be, with the most likely one first. There is at least one.
pub(crate) fn readings(bytes: &[u8]) -> Result<Vec<Reading>, String> {
    match recraft_scenario::decode(bytes.to_vec()) {
        Ok(text) if text.as_bytes() == bytes => return Ok(vec![Reading::certain(text)]),
        Ok(utf16) => return Ok(vec![Reading::certain(with_bom(&utf16))]),
        Err(line) if bytes.starts_with("\u{feff}".as_bytes()) => {
            return Err(t!("line {line} has a damaged character. Correct it, and save the list again", line));
        }
        Err(_) => {}
    }
    let mut readings: Vec<Reading> = Vec::new();
    for encoding in [guess_for_names(bytes)].into_iter().chain(OF_EXCEL) {
        let Some(text) = decode(bytes, encoding).map(|text| with_bom(&text)) else { continue };
        if readings.iter().all(|known| known.text != text) {
            readings.push(Reading { guessed_encoding: Some(encoding.name().to_owned()), text });
        }
        if bytes.len() > SEVERAL_READINGS_MAX {
            break;
        }
    }
    if readings.is_empty() {
        return Err(t!("this is not a table. Save the list as CSV, or as a workbook").into());
    }
    Ok(readings)
}

/// The text of a table whose encoding the teacher has named on the command line.
pub(crate) fn reading_in(bytes: &[u8], label: &str) -> Result<Reading, String> {
    let Some(encoding) = Encoding::for_label_no_replacement(label.as_bytes()) else {
        let usual = OF_EXCEL.map(Encoding::name).join(", ");
        return Err(format!("there is no encoding called {label}. Excel uses these: {usual}"));
    };
    // A byte order mark leaves no doubt.
    let encoding = Encoding::for_bom(bytes).map_or(encoding, |(marked, _)| marked);
    match decode(bytes, encoding) {
        Some(text) if encoding == encoding_rs::UTF_8 => Ok(Reading::certain(text)),
        Some(text) => Ok(Reading::certain(with_bom(&text))),
        None => Err(format!("this is no text in {}. Name another encoding, or none", encoding.name())),
    }
}

/// Excel reads UTF-8 only after a byte order mark. So a table gets one when it becomes UTF-8.
pub(crate) fn with_bom(text: &str) -> String {
    format!("{BOM}{}", text.trim_start_matches(BOM))
}

/// The encoding of the names in a zip that are not UTF-8. `None` stands for code page 437, the standard of zips.
pub(crate) fn of_zip_names(names: &[u8]) -> Option<&'static Encoding> {
    let encoding = guess(names);
    let letters: Vec<char> = decode(names, encoding)?.chars().collect();
    // The detector does not know code page 437, and can take its `ül` for one Chinese character. But in Latin names, such
    // letters stand alone, and in other scripts, they follow each other.
    let runs = letters.split(char::is_ascii).map(<[char]>::len);
    let alone = runs.clone().filter(|&length| length == 1).count();
    let together = runs.filter(|&length| length > 1).sum::<usize>();
    (together > alone).then_some(encoding)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_reading_of_a_list_has_its_names() {
        for (encoding, names) in [
            (encoding_rs::WINDOWS_1252, "Zoë Müller\nJosé García\nSeán O’Brien\nFrançois Lefèvre"),
            (encoding_rs::WINDOWS_1250, "Łukasz Wróbel\nMałgorzata Dąbrowska\nPaweł Zając"),
            (encoding_rs::WINDOWS_1252, "Šimon O’Brien\nŽofia Cœur"),
            (encoding_rs::WINDOWS_1250, "Šimon Dvořák\nŽofie Černá"),
            (encoding_rs::WINDOWS_1250, "Šimon Dvořák\nŽofie Němcová\nJörg Müller\nPaweł Zając"),
            (encoding_rs::WINDOWS_1250, "Žiga Kovač\nŠpela Zupančič\nUroš Božič"),
            (encoding_rs::WINDOWS_1251, "Иван Петров\nМария Смирнова"),
            (encoding_rs::GBK, "王伟\n李娜\n张敏\n刘洋\n陈静"),
            (encoding_rs::SHIFT_JIS, "佐藤 さくら\n鈴木 一郎\n高橋 ケン"),
            (encoding_rs::EUC_KR, "김민준\n이서연\n박지훈"),
        ] {
            let readings = readings(&encoding.encode(names).0).unwrap();
            assert_eq!(readings[0].text, with_bom(names));
            assert!(readings[0].guessed_encoding.is_some());
        }
    }

    #[test]
    fn the_right_reading_of_a_short_list_is_always_offered() {
        for (encoding, name) in [
            (encoding_rs::WINDOWS_1252, "Žofia Cœur"),
            (encoding_rs::MACINTOSH, "Zoë"),
            (encoding_rs::WINDOWS_1254, "Işıl"),
            (encoding_rs::GBK, "王伟"),
            (encoding_rs::BIG5, "陳靜"),
        ] {
            let readings = readings(&encoding.encode(name).0).unwrap();
            assert!(readings.iter().any(|reading| reading.text == with_bom(name)), "{name}");
        }
    }

    #[test]
    fn unicode_is_no_guess_and_a_damaged_character_is_named() {
        assert_eq!(readings("Zoë".as_bytes()).unwrap(), [Reading::certain("Zoë".into())]);
        assert_eq!(readings(b"Z\0o\0\xeb\0").unwrap(), [Reading::certain(with_bom("Zoë"))]);
        assert!(readings(b"\xef\xbb\xbfName\nZo\xeb\n").unwrap_err().starts_with("line 2 "));
    }

    #[test]
    fn no_guess_costs_a_code() {
        let greeting = encoding_rs::GBK.encode("老师您好，这是我的作业，请查收。").0;
        assert!(text_of(&greeting).starts_with("老师您好"));
        for byte in 0x80..=0xff {
            assert!(text_of(&[&greeting[..], &[byte], MARK.as_bytes()].concat()).contains(MARK), "{byte}");
        }
    }

    #[test]
    fn names_in_a_zip_are_in_code_page_437_unless_they_have_another_script() {
        let chinese = encoding_rs::GBK.encode("王伟/作业.txt\n李娜/作业.txt\n").0;
        assert_eq!(of_zip_names(&chinese), Some(encoding_rs::GBK));
        assert_eq!(of_zip_names(b"Zo\x89 M\x81ller/work.txt\nJ\x94rg.txt\n"), None);
    }
}
