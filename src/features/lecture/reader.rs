//! Divides the text of a lecture into its items, line by line. The Markdown inside an item is left to `recraft_markdown`.

use crate::page::browser_tab::options;

use super::comments::{CommentState, Parts};
use super::front_matter;
use super::line::{Linked, bullet_of, defined_target, heading_of, is_comment, links_in, resembles_comment};
use super::list::{Content, Flaw, FlawKind, Lecture, LectureItem};
use super::target::names_something;

const FENCE: &str = "```";
/// Over how many more lines the words of a link can wrap.
const WRAPS_MAX: usize = 4;

/// What becomes of the lines that the room does not see: comments, and the settings of a site generator.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Hidden {
    #[default]
    Kept,
    Dropped,
}

pub fn read(text: &str, hidden: Hidden) -> Lecture {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let lines: Vec<&str> = text.split(['\n', '\r']).collect();
    let mut reader = Reader { later: &lines, hidden, ..Reader::default() };
    reader.read_beginning();
    while let Some(line) = reader.later.split_off_first() {
        reader.read_line(line);
    }
    reader.finish()
}

/// Whether the line begins or ends a block of code. Code within one line has its end in the same line.
fn is_fence(line: &str) -> bool {
    line.starts_with(FENCE) && !line.trim_start_matches('`').contains('`')
}

fn is_rule(line: &str) -> bool {
    line.len() >= 3 && line.chars().all(|sign| "-=*_".contains(sign))
}

/// Whether a link is homework that the students open themselves. A lesson in a list stays a slide, because its URL keeps `ask=`
/// from any homework that the lecturer has opened before.
fn is_for_students(link: &Linked, is_bullet: bool) -> bool {
    let has = |name| options(&link.address).any(|option| option.starts_with(name));
    if names_something(&link.address) { !is_bullet && has("ask=") } else { has("chapters=") }
}

/// Removes the indentation of a list. Below a line with a URL, a nested list has lost its parent, and would be read as code.
fn unindented(markdown: &str) -> String {
    let markdown = markdown.trim_start_matches('\n').trim_end();
    let content = markdown.trim_start();
    if bullet_of(content).is_none() {
        return markdown.into();
    }
    let indent = &markdown[..markdown.len() - content.len()];
    markdown.lines().map(|line| line.strip_prefix(indent).unwrap_or(line)).collect::<Vec<_>>().join("\n")
}

#[derive(Default)]
struct Reader<'a> {
    /// The lines after the present one.
    later: &'a [&'a str],
    lecture: Lecture,
    hidden: Hidden,
    comment: CommentState,
    is_in_code: bool,
    /// Whether the last visible line was a heading or text, and no empty line has followed.
    is_in_paragraph: bool,
}

impl Reader<'_> {
    /// Reads up to the end of the front matter, or else up to the first visible line.
    fn read_beginning(&mut self) {
        let mut is_at_top = true;
        while self.lecture.items.is_empty() {
            if self.comment == CommentState::Outside
                && let Some(line_count) = front_matter::line_count(self.later, is_at_top)
            {
                return self.read_front_matter(line_count);
            }
            let Some(line) = self.later.split_off_first() else { return };
            self.read_line(line);
            is_at_top = false;
        }
    }

    fn read_front_matter(&mut self, line_count: usize) {
        let (settings, later) = self.later.split_at(line_count);
        self.later = later;
        self.lecture.front_matter = Some(settings.join("\n"));
        for line in settings {
            self.keep_hidden(line);
        }
    }

    fn read_line(&mut self, source: &str) {
        if self.comment != CommentState::Inside && is_fence(source.trim()) {
            self.comment = CommentState::Outside;
            self.is_in_code = !self.is_in_code;
            return self.add_text(source, source);
        }
        if self.is_in_code {
            return self.add_text(source, source);
        }
        let unwrapped = self.take_wrapped_link(source);
        let source = unwrapped.as_deref().unwrap_or(source);
        let parts = self.comment.split(source, self.later);
        self.read_parts(&parts, source);
        if parts.has_unclosed_comment {
            self.report(FlawKind::UnclosedComment);
        }
        if parts.hides_slide {
            self.report(FlawKind::HiddenSlide);
        }
    }

    fn read_parts(&mut self, parts: &Parts, source: &str) {
        let line = parts.visible.trim();
        if source.trim().is_empty() || is_rule(line) {
            self.is_in_paragraph = false;
            self.add_markdown("");
            return self.keep(if self.hidden == Hidden::Kept { &parts.hidden } else { "" });
        }
        if line.is_empty() {
            return self.keep_hidden(source);
        }
        let source = if self.hidden == Hidden::Kept { source } else { &parts.visible };
        if let Some(heading) = heading_of(line) {
            return self.add_heading(heading, source.into());
        }
        let bullet = bullet_of(line);
        let links = links_in(bullet.unwrap_or(line));
        if let [link] = &links[..]
            && is_for_students(link, bullet.is_some())
        {
            self.add_code(link, bullet.is_some(), source);
        } else if !links.is_empty() {
            self.add_links(&links, parts, source);
        } else if is_comment(line) {
            return self.keep_hidden(source);
        } else if bullet.is_some() && line.starts_with('•') {
            self.add_text(&parts.visible.replacen('•', "-", 1), source);
        } else if bullet.is_none()
            && let Some(underline) = self.take_underline()
        {
            self.add_heading(line, format!("{source}\n{underline}"));
        } else {
            self.add_text(&parts.visible, source);
        }
        if resembles_comment(line) {
            self.report(FlawKind::VisibleComment);
        } else if !links.is_empty() && defined_target(line).is_some() {
            self.report(FlawKind::LinkDefinition);
        }
    }

    /// Joins this line with the next ones, if the words of a link to the lab continue there.
    fn take_wrapped_link(&mut self, line: &str) -> Option<String> {
        let (_, words) = line.rsplit_once('[')?;
        if words.contains(']') || heading_of(line.trim()).is_some() {
            return None;
        }
        let mut joined = line.trim_end().to_owned();
        for (index, next) in self.later.iter().take(WRAPS_MAX).enumerate() {
            let next = next.trim();
            if next.is_empty() || heading_of(next).is_some() || bullet_of(next).is_some() {
                return None;
            }
            joined += " ";
            joined += next;
            let Some(bracket) = next.find(['[', ']']) else { continue };
            if !next[bracket..].starts_with("](") || links_in(next).is_empty() {
                return None;
            }
            self.later = &self.later[index + 1..];
            return Some(joined);
        }
        None
    }

    /// Takes the next line, if it makes the present one a heading.
    fn take_underline(&mut self) -> Option<String> {
        if self.is_in_paragraph || self.comment != CommentState::Outside {
            return None;
        }
        let (next, later) = self.later.split_first()?;
        let mut underline = next.trim();
        if !is_rule(underline) || !underline.starts_with(['-', '=']) {
            return None;
        }
        if underline == "---" {
            // Before a heading and at the end, three dashes only separate slides, as in other programs.
            let following = later.iter().find(|line| !line.trim().is_empty())?;
            if heading_of(following.trim()).is_some() {
                return None;
            }
            // With four, it stays a heading when the order changes.
            underline = "----";
        }
        self.later = later;
        Some(underline.into())
    }

    fn add_heading(&mut self, title: &str, source: String) {
        self.is_in_paragraph = true;
        self.lecture.items.push(LectureItem { source, ..LectureItem::of_heading(title) });
    }

    fn add_links(&mut self, links: &[Linked], parts: &Parts, source: &str) {
        self.is_in_paragraph = false;
        if let [Linked { title, address }] = links {
            let content = Content::Address(address.clone());
            return self.lecture.items.push(LectureItem {
                title: title.clone(),
                content,
                source: source.into(),
                codes: Vec::new(),
            });
        }
        // Each of them needs a line of its own, so that it can move alone.
        self.lecture
            .items
            .extend(links.iter().map(|link| LectureItem::of_address(&link.title, &link.address)));
        if !parts.hidden.is_empty() {
            self.keep_hidden(&parts.hidden);
        }
    }

    /// The words stay on the text slide, which shows the link as a QR code.
    fn add_code(&mut self, link: &Linked, is_bullet: bool, source: &str) {
        self.add_text(&format!("{}{}", if is_bullet { "- " } else { "" }, link.title), source);
        if let Some(slide) = self.lecture.items.last_mut() {
            slide.codes.push(link.address.clone());
        }
    }

    fn add_text(&mut self, visible: &str, source: &str) {
        if self.lecture.items.last().is_none_or(|last| last.address().is_some()) {
            // Without an empty heading, it would join the text before it when the order changes.
            self.add_heading("", "##".into());
        }
        self.is_in_paragraph = true;
        self.add_markdown(visible);
        self.keep(source);
    }

    fn add_markdown(&mut self, line: &str) {
        if let Some(LectureItem { content: Content::Text(markdown), .. }) = self.lecture.items.last_mut() {
            *markdown += line;
            *markdown += "\n";
        }
    }

    /// Adds a line to the source of the last item.
    fn keep(&mut self, line: &str) {
        let source = match self.lecture.items.last_mut() {
            Some(last) => &mut last.source,
            None => &mut self.lecture.preamble,
        };
        *source += "\n";
        *source += line;
    }

    fn keep_hidden(&mut self, line: &str) {
        if self.hidden == Hidden::Kept {
            self.keep(line);
        }
    }

    fn report(&mut self, kind: FlawKind) {
        let index = self.lecture.items.len().saturating_sub(1);
        let mut of_item = self.lecture.flaws.iter().rev().take_while(|flaw| flaw.index == index);
        if of_item.all(|flaw| flaw.kind != kind) {
            self.lecture.flaws.push(Flaw { index, kind });
        }
    }

    fn finish(mut self) -> Lecture {
        if self.is_in_code {
            self.report(FlawKind::UnclosedCode);
            // Otherwise it would swallow an item that is added later.
            self.add_text(FENCE, FENCE);
        }
        self.lecture.preamble = self.lecture.preamble.trim().into();
        for item in &mut self.lecture.items {
            item.source.truncate(item.source.trim_end().len());
            if let Content::Text(markdown) = &mut item.content {
                *markdown = unindented(markdown);
            }
        }
        self.lecture
    }
}
