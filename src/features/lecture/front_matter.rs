//! Finds the front matter of a lecture: the settings for a site generator or a slide program at the top of its text.
//!
//! Dashes also separate slides, and a YAML comment looks like a heading. So a slide such as `# State`, `term: 3` is YAML, too.

/// Keys that such programs use, and that hardly begin a line of a slide.
const USUAL_KEYS: [&str; 8] = ["title", "author", "date", "marp", "theme", "layout", "format", "draft"];

/// The length of the front matter with which these lines begin, including the two lines that enclose it.
/// `is_at_top` says whether they are the first lines of the text.
pub fn line_count(lines: &[&str], is_at_top: bool) -> Option<usize> {
    let (opening, later) = lines.split_first()?;
    let lines_before = |closing: &str| Some(&later[..later.iter().position(|line| line.trim() == closing)?]);
    let settings = match opening.trim() {
        "+++" => lines_before("+++")?,
        "---" => {
            let settings = yaml_before_dots(later).or_else(|| lines_before("---"))?;
            let begins_with_key =
                settings.first().is_some_and(|line| line.contains(':') && !line.starts_with('#'));
            let is_front_matter =
                (is_at_top && begins_with_key) || (is_yaml(settings) && has_usual_key(settings));
            if !is_front_matter {
                return None;
            }
            settings
        }
        _ => return None,
    };
    Some(settings.len() + 2)
}

/// YAML can end with three dots instead of dashes.
fn yaml_before_dots<'a>(lines: &'a [&'a str]) -> Option<&'a [&'a str]> {
    let end =
        lines.iter().take_while(|line| line.trim() != "---").position(|line| line.trim_end() == "...")?;
    if is_yaml(&lines[..end]) { Some(&lines[..end]) } else { None }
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
        can_have_list = value.trim().is_empty() || value.trim().starts_with('#');
    }
    true
}

fn has_usual_key(lines: &[&str]) -> bool {
    lines.iter().filter_map(|line| line.split_once(':')).any(|(key, _)| USUAL_KEYS.contains(&key))
}

#[cfg(test)]
mod tests {
    use crate::features::lecture::list::{Lecture, without_comments};

    const SLIDES: &str = "# One\n\n---\n# Two\n";

    #[test]
    fn front_matter_is_hidden_as_each_program_writes_it() {
        for front_matter in [
            "---\nnotes: n3 wins\n# theme: gaia\n---",
            "---\n\nmarp: true\nnotes: |\n  n3 wins\ntags: # topics\n- raft\n---",
            "---\ntitle: Raft\nnotes: |\n  n3 wins\n  ...\n...",
            "<!-- markdownlint-disable -->\n---\ntitle: Raft\n---",
            "<!--\nCopyright\n-->\n[//]: # (lint)\n---\ntitle: Raft\n---",
            "\n\n---\ntheme: gaia\nexam answer: n3\ntags: [\n  raft,\n]\n---",
            "---\n# Week 3\ntitle: Raft\n ---",
            "+++\n# Week 3\nnotes = \"n3 wins\"\n+++",
        ] {
            let text = format!("{front_matter}\n{SLIDES}");
            assert_eq!(without_comments(&text), "# One\n\n# Two\n", "{front_matter}");
            let lecture = Lecture::read(&text).unwrap();
            assert!(lecture.text().starts_with(front_matter.trim()), "{front_matter}");
            assert_eq!(Lecture::read(&lecture.text()), Ok(lecture));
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
