//! `recraft grade` finds the codes that students send by email.

use std::fs;

use base64ct::{Base64, Encoding};

use super::grade::{SOLVED, code, folder, work, zip};
use super::{out, recraft};

/// Base64 in lines, as mails have it.
fn base64(bytes: &[u8]) -> String {
    const BYTES_PER_LINE: usize = 57;
    bytes.chunks(BYTES_PER_LINE).map(Base64::encode_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn codes_in_mails_and_workbooks_are_found_and_their_other_parts_are_no_students() {
    let folder = folder("grade-containers");
    let code = |name: &str| code(name, vec![work("stop-a-cluster", SOLVED)]);
    // Real mails have this many fields before the sender.
    let servers = "Received: from one.example by other.example\r\n\twith SMTP\r\n".repeat(200);
    let head = format!("{servers}From: Z <zoe@u.example>\r\nMIME-Version: 1.0\r\n");
    let body = base64(format!("Grüße! {}", code("Body")).as_bytes());
    let text = format!(
        "{head}Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n{body}"
    );
    let attached = format!(
        "{head}Content-Type: multipart/mixed; boundary=xx\r\n\r\n--xx\r\nContent-Type: text/plain\r\n\r\nSee there\r\n\
         --xx\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n\r\n{}\r\n--xx--\r\n",
        base64(code("Attached").as_bytes())
    );
    let cells =
        format!("<?xml version=\"1.0\"?><sst><si><t>Code</t></si><si><t>{}</t></si></sst>", code("Excel"));
    let workbook = zip(
        &[
            ("[Content_Types].xml", b"<?xml version=\"1.0\"?><Types/>"),
            ("xl/workbook.xml", b"<?xml version=\"1.0\"?><workbook/>"),
            ("xl/sharedStrings.xml", cells.as_bytes()),
            ("xl/media/image1.png", b"\x89PNG"),
        ],
        "",
    );
    for (name, bytes) in
        [("body.eml", text.as_bytes()), ("attached.eml", attached.as_bytes()), ("marks.xlsx", &workbook)]
    {
        fs::write(folder.join(name), bytes).expect("it can be written");
    }
    let table = out(&recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]));
    let rows: Vec<&str> = table.lines().skip(1).filter(|row| !row.starts_with("The same run")).collect();
    assert!(rows.len() == 3 && rows.iter().all(|row| row.contains("yes     3")), "{table}");
}

/// A mail whose only part has this type and content.
fn mail_with_part(content_type: &str, content: &str) -> String {
    let head = "From: Z <zoe@u.example>\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=xx";
    format!("{head}\r\n\r\n--xx\r\nContent-Type: {content_type}\r\n\r\n{content}\r\n--xx--\r\n")
}

#[test]
fn a_code_in_a_forwarded_mail_is_found() {
    let folder = folder("grade-forwarded");
    let body = base64(code("Ada", vec![work("stop-a-cluster", SOLVED)]).as_bytes());
    let head = "From: <ada@u.example>\r\nContent-Type: text/plain\r\nContent-Transfer-Encoding: base64";
    let forwarded = mail_with_part("message/rfc822", &format!("{head}\r\n\r\n{body}"));
    fs::write(folder.join("forwarded.eml"), forwarded).expect("it can be written");
    let table = out(&recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]));
    let rows: Vec<&str> = table.lines().skip(1).collect();
    assert!(rows.len() == 1 && rows[0].contains("Ada") && rows[0].contains("yes     3"), "{table}");
}

#[test]
fn a_code_in_a_mail_that_begins_with_a_byte_order_mark_is_found() {
    let folder = folder("grade-marked-mail");
    let body = base64(code("Ada", vec![work("stop-a-cluster", SOLVED)]).as_bytes());
    let head = "From: <ada@u.example>\r\nContent-Type: text/plain\r\nContent-Transfer-Encoding: base64";
    fs::write(folder.join("ada.eml"), format!("\u{feff}{head}\r\n\r\n{body}")).expect("it can be written");
    let table = out(&recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]));
    assert!(table.contains("Ada") && table.contains("yes     3"), "{table}");
}

#[test]
fn a_mail_with_more_parts_than_can_be_read_is_named() {
    let folder = folder("grade-many-parts");
    let mail = mail_with_part("text/plain", &"Hello\r\n--xx\r\n\r\n".repeat(10_000));
    fs::write(folder.join("many.eml"), mail).expect("it can be written");
    let output = recraft(&["grade", "stop-a-cluster", folder.to_str().expect("a path")]);
    let printed = out(&output);
    assert!(printed.contains("many.eml") && printed.contains("This email cannot be read."), "{printed}");
}
