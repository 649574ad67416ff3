//! Finds the front matter of a lecture: the settings for a site generator or a slide program at the top of its text.
//!
//! Dashes also separate slides, and a YAML comment looks like a heading. So a slide such as `# State`, `term: 3` is YAML, too.

use super::line::heading_of;

/// Keys that such programs use, and that hardly begin a line of a slide.
const USUAL_KEYS: [&str; 8] = ["title", "author", "date", "marp", "theme", "layout", "format", "draft"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrontMatter {
    /// Includes the two lines that enclose it.
    pub line_count: usize,
    /// Whether its author can have meant it as a slide.
    pub resembles_slide: bool,
}

impl FrontMatter {
    /// The front matter with which these lines begin. `begins_text` is false if comments or empty lines stand above them.
    pub fn read(lines: &[&str], begins_text: bool) -> Option<Self> {
        let (opening, later) = lines.split_first()?;
        let lines_before =
            |closing: &str| Some(&later[..later.iter().position(|line| line.trim() == closing)?]);
        if opening.trim() == "+++" {
            return Some(Self { line_count: lines_before("+++")?.len() + 2, resembles_slide: false });
        }
        if opening.trim() != "---" {
            return None;
        }
        // YAML can also end with dots.
        let end_of_yaml = later.iter().position(|line| matches!(line.trim_end(), "---" | "..."));
        let yaml = end_of_yaml.map(|end| &later[..end]).filter(|lines| is_yaml(lines));
        let settings = yaml.or_else(|| lines_before("---"))?;

        let first = settings.iter().find(|line| !line.is_empty())?;
        let begins_with_setting = begins_text && settings[0].contains(':') && !settings[0].starts_with('#');
        if !begins_with_setting && !yaml.is_some_and(has_usual_key) {
            return None;
        }
        let resembles_slide = yaml.is_none() || heading_of(first).is_some();
        Some(Self { line_count: settings.len() + 2, resembles_slide })
    }
}

/// Whether each line is a setting, continues one, or is a comment.
fn is_yaml(lines: &[&str]) -> bool {
    let mut can_have_list = false;
    for line in lines {
        let is_list_item = can_have_list && line.starts_with('-');
        if line.is_empty() || line.starts_with(['#', ' ', '\t', ']', '}']) || is_list_item {
            continue;
        }
        let Some((_, value)) = line.split_once(':') else { return false };
        // A bullet can contain a colon, and so does a URL.
        if line.starts_with(['-', '*']) || value.starts_with('/') {
            return false;
        }
        can_have_list = value.trim().is_empty();
    }
    true
}

fn has_usual_key(lines: &[&str]) -> bool {
    lines.iter().filter_map(|line| line.split_once(':')).any(|(key, _)| USUAL_KEYS.contains(&key))
}

#[cfg(test)]
mod tests {
    use crate::features::lecture::list::{Flaw, FlawKind, Lecture, without_comments};

    const SLIDES: &str = "# One\n\n---\n# Two\n";

    fn flaws_of_hidden(front_matter: &str) -> Vec<Flaw> {
        let text = format!("{front_matter}\n{SLIDES}");
        assert_eq!(without_comments(&text), "# One\n\n# Two\n", "{front_matter}");
        let lecture = Lecture::read(&text).unwrap();
        assert!(lecture.text().starts_with(front_matter.trim()), "{front_matter}");
        assert_eq!(Lecture::read(&lecture.text()).as_ref(), Ok(&lecture));
        lecture.flaws
    }

    #[test]
    fn front_matter_is_hidden_as_each_program_writes_it() {
        for front_matter in [
            "---\nnotes: n3 wins\n# theme: gaia\n---",
            "---\n\nmarp: true\nnotes: |\n  n3 wins\ntags:\n- raft\n---",
            "---\ntitle: Raft\nnotes: |\n  n3 wins\n  ...\n...",
            "<!-- markdownlint-disable -->\n---\ntitle: Raft\n---",
            "<!--\nCopyright\n-->\n[//]: # (lint)\n---\ntitle: Raft\n---",
            "\n\n---\ntheme: gaia\nexam answer: n3\ntags: [\n  raft,\n]\n---",
            "+++\n# Week 3\nnotes = \"n3 wins\"\n+++",
        ] {
            assert_eq!(flaws_of_hidden(front_matter), [], "{front_matter}");
        }
    }

    #[test]
    fn front_matter_that_resembles_a_slide_is_marked() {
        for lines in
            ["# Week 3\nauthor: Ada", "Question: who wins?\nThink first.", "Next: votes\n\n?lesson=a"]
        {
            let flaws = flaws_of_hidden(&format!("---\n{lines}\n---"));
            assert_eq!(flaws, [Flaw { index: 0, kind: FlawKind::SlideInFrontMatter }], "{lines}");
        }
    }

    #[test]
    fn a_slide_after_a_separator_is_not_front_matter() {
        for slide in [
            "# State\nterm: 3\n---",
            "# Week 3\ndate: Monday\n- Votes: 5 min\n---",
            "# Links\ndate: Monday\nhttps://example.org/raft\n---",
            "\n# Books\ntitle: Raft\nRead it by Monday.\n---",
            "Agenda: votes\nlogs\n...\nand more",
            "title: It never ends",
            "---\n# Zero\n---\ntitle: Not at the top\n\n---",
        ] {
            let shared = without_comments(&format!("---\n{slide}\n# Last"));
            assert!(slide.lines().all(|line| line == "---" || shared.contains(line)), "{slide}");
        }
    }
}
