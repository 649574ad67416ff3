//! Texts in tables for spreadsheets (CSV, RFC 4180).

/// A text as a cell. A spreadsheet calculates a cell that begins like a formula, so such a text gets an apostrophe.
///
/// ```
/// use recraft_explain::csv::quoted;
///
/// assert_eq!(quoted(r#"say "a", b"#), r#""say ""a"", b""#);
/// assert_eq!(quoted(" =1+1"), r#""' =1+1""#);
/// ```
#[must_use]
pub fn quoted(text: &str) -> String {
    let is_formula = text.starts_with(['\t', '\r']) || text.trim_start().starts_with(['=', '+', '-', '@']);
    let guard = if is_formula { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}
