//! Removes what only decorates a table: comments, rules, bullets, and the commands of Markdown and LaTeX.

use recraft_i18n::full_width::narrowed_outside_quotes;

/// A bar that marks committed entries in a cell of Markdown. It must not separate cells.
pub(crate) const ESCAPED_BAR: &str = "¦";

/// Word and PowerPoint write bullets as characters of their own fonts.
const BULLETS: &str = "•◦▪▫■□●○‣·*+>\u{f0a7}\u{f0b7}\u{f0d8}";

/// Where the comment of a line begins. The `#` of `Server #1`, and one that is the title of a column, begin none.
pub(crate) fn comment_start(line: &str) -> Option<usize> {
    if is_separator_hint(line) {
        return Some(0);
    }
    let at = line.find(['#', '＃'])?;
    let (before, rest) = line.split_at(at);
    let after = rest.strip_prefix('#').unwrap_or(rest);
    let is_in_name = after.starts_with(|c: char| c.is_ascii_digit())
        && before.contains(char::is_alphabetic)
        && !before.contains(|c: char| c.is_ascii_digit() || c == ':');
    let is_title = !before.contains(char::is_alphanumeric)
        && after.trim_start_matches(' ').starts_with(['|', '\t', ',', '&']);
    if is_in_name || is_title { None } else { Some(at) }
}

/// Excel's first line `sep=,`, which says what separates the cells.
fn is_separator_hint(line: &str) -> bool {
    let hint = line.trim_matches(['"', ' ', '\r', '\u{feff}']).strip_prefix("sep=");
    hint.is_some_and(|separator| [",", ";", "\t", "|"].contains(&separator))
}

/// The word that seems to begin a comment, but stands where an entry belongs: the `#2` of `T1#2`, or an error of a spreadsheet.
/// In a cell, such an error is a word in capitals of any language, or the `###` of a narrow column. Between spaces, only the usual
/// errors differ from a comment.
pub(crate) fn false_comment(line: &str) -> Option<&str> {
    const SEPARATORS: [char; 5] = ['\t', ',', ';', '|', '"'];
    const ERRORS: &str = "#N/A #N/D #NV #DIV/0! #REF! #VALUE! #NAME? #NUM! #NULL! #SPILL! #CALC! #ERROR!";
    let (before, rest) = line.split_at(comment_start(line)?);
    let word = rest.split(SEPARATORS).next()?.split_whitespace().next()?;
    let is_spanish_error =
        word.contains(['¡', '¿']) && word.ends_with(['!', '?']) && !word.contains(char::is_lowercase);
    let is_digit = |c: char| c.is_ascii_digit();
    let joins_numbers = before.ends_with(is_digit) && word.trim_start_matches('#').starts_with(is_digit);
    if ERRORS.split(' ').any(|error| error == word) || is_spanish_error || joins_numbers {
        return Some(word);
    }
    let cell = rest.split(SEPARATORS).next()?.trim();
    let is_in_capitals =
        cell.contains(char::is_uppercase) && !cell.contains(|c: char| c.is_lowercase() || c == ' ');
    let is_too_narrow = cell.len() > 1 && cell.bytes().all(|byte| byte == b'#');
    let is_cell = before.trim_end_matches(' ').ends_with(SEPARATORS);
    if is_cell && (is_in_capitals || is_too_narrow) { Some(cell) } else { None }
}

/// The line with narrow characters, and without its comment and its markup. Tabs, bars and `&` stay.
pub(crate) fn without_markup(line: &str) -> String {
    let line = &line[..comment_start(line).unwrap_or(line.len())];
    let mut line = narrowed_outside_quotes(line.trim_end_matches(['。', '\r'])).into_owned();
    for (markup, plain) in
        [("\\|", ESCAPED_BAR), ("<br>", " "), ("<br/>", " "), ("->", " "), ("=>", ":"), ("→", " ")]
    {
        line = line.replace(markup, plain);
    }
    if line.contains(['\\', '$']) {
        line = without_latex(&line);
    }
    let is_bullet = |c| BULLETS.contains(c);
    let line = line.trim_start_matches(' ').strip_prefix(is_bullet).unwrap_or(&line);
    let mut plain = String::new();
    let mut letters = line.chars().peekable();
    while let Some(c) = letters.next() {
        match c {
            '*' | '`' => {}
            '#' if letters.peek().is_some_and(char::is_ascii_digit) => plain.push(' '),
            '#' => plain.push_str("index"),
            '│' | '┃' | '║' => plain.push('|'),
            c if c.is_control() && c != '\t' => plain.push(' '),
            c => plain.push(c),
        }
    }
    plain
}

fn without_latex(line: &str) -> String {
    let mut plain = String::new();
    let mut rest = line;
    while let Some((before, command)) = rest.split_once('\\') {
        plain.push_str(before);
        let length = command.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(command.len());
        let (name, after) = command.split_at(length);
        rest = after;
        match name {
            // The end of a row, or a small space.
            "" => {
                rest = rest.strip_prefix(['\\', ',', ';']).unwrap_or(rest);
                plain.push(' ');
            }
            "begin" | "end" | "cline" | "cmidrule" | "label" => rest = "",
            "cellcolor" | "rowcolor" | "color" | "textcolor" => rest = after_argument(rest),
            "multicolumn" => rest = after_argument(after_argument(rest)),
            "leftarrow" | "gets" => plain.push('←'),
            "emptyset" | "varnothing" => plain.push('∅'),
            "dots" | "ldots" | "cdots" => plain.push('…'),
            "langle" => plain.push('⟨'),
            "rangle" => plain.push('⟩'),
            _ => {}
        }
    }
    plain.push_str(rest);
    // Two boxes side by side are two entries.
    plain.replace("}{", " ").replace(['$', '_', '{', '}'], "")
}

fn after_argument(text: &str) -> &str {
    text.split_once('}').map_or("", |(_, rest)| rest)
}

/// Whether the line is only drawn: `|---|---|`, `+---+` or `├───┤`. But `- - -` is an empty log.
pub(crate) fn is_rule(line: &str) -> bool {
    let is_box = |c: char| ('\u{2500}'..='\u{257f}').contains(&c);
    let is_drawn = line.chars().all(|c| c.is_whitespace() || is_box(c) || "+-=_|:".contains(c));
    let strokes = ["---", "===", "___", ":-", "-:", "|-", "+-", "| --"];
    is_drawn && (line.contains(is_box) || strokes.iter().any(|stroke| line.contains(stroke)))
}
