//! Finds the front matter of a lecture: the settings for a site generator or a slide program at the top of its text.

/// Keys that such programs use, and that hardly begin a line of a slide.
const USUAL_KEYS: [&str; 8] = ["title", "author", "date", "marp", "theme", "layout", "format", "draft"];

/// How many lines at the beginning are front matter, with the two lines that enclose it and any comments above it.
pub fn line_count(lines: &[&str]) -> usize {
    let Some(start) = lines.iter().position(|line| !is_invisible(line)) else { return 0 };
    let opening = lines[start].trim();
    let later = &lines[start + 1..];
    // YAML can also end with dots.
    let closes = |line: &&str| line.trim() == opening || line.trim_end() == "...";
    let Some(length) = later.iter().position(closes) else { return 0 };
    let settings = &later[..length];
    let is_front_matter = match opening {
        "+++" => true,
        "---" => (start == 0 && begins_with_setting(settings)) || is_usual_yaml(settings),
        _ => false,
    };
    if is_front_matter { start + length + 2 } else { 0 }
}

/// Whether the line is empty, or only a comment.
fn is_invisible(line: &str) -> bool {
    let line = line.trim();
    line.is_empty()
        || (line.starts_with("<!--") && line.split_once("-->").is_some_and(|(_, rest)| rest.is_empty()))
}

fn begins_with_setting(lines: &[&str]) -> bool {
    lines.first().is_some_and(|line| line.contains(':') && !line.starts_with('#'))
}

/// Whether all lines can be YAML, and one has a usual key.
/// Dashes also separate slides, and a YAML comment looks like a heading, so a slide such as `# State`, `term: 3` is YAML, too.
fn is_usual_yaml(lines: &[&str]) -> bool {
    let mut has_usual_key = false;
    let mut can_have_list = false;
    for line in lines {
        let is_list_item = can_have_list && line.starts_with('-');
        if line.is_empty() || line.starts_with(['#', ' ', '\t', ']', '}']) || is_list_item {
            continue;
        }
        let Some((key, value)) = line.split_once(':') else { return false };
        // A bullet can contain a colon, and so does a URL.
        if line.starts_with(['-', '*']) || value.starts_with('/') {
            return false;
        }
        has_usual_key |= USUAL_KEYS.contains(&key);
        can_have_list = value.trim().is_empty();
    }
    has_usual_key
}

#[cfg(test)]
mod tests {
    use super::line_count;

    fn count(text: &str) -> usize {
        line_count(&text.lines().collect::<Vec<_>>())
    }

    #[test]
    fn front_matter_is_found_as_each_program_writes_it() {
        for front_matter in [
            "---\nnotes: n3 wins\n---",
            "---\n# Answer: n3\ntitle: Votes\nnotes: |\n  n3 wins\ntags:\n- raft\n---",
            "---\n\nmarp: true\n---",
            "---\ntitle: Raft\nnotes: |\n  n3 wins\n  ...\n...",
            "<!-- markdownlint-disable -->\n---\ntitle: Raft\n---",
            "---\n# Week 3\ntitle: Raft\nexam answer: n3\ntags: [\n  raft,\n]\n---",
            "\n\n---\ntheme: gaia\n---",
            "+++\nnotes = \"n3 wins\"\n+++",
        ] {
            assert_eq!(count(&format!("{front_matter}\n# One\n---\n")), front_matter.lines().count());
        }
    }

    #[test]
    fn a_slide_between_two_separators_is_not_front_matter() {
        for slide in [
            "# State\nterm: 3",
            "# Week 3\ndate: Monday\n- ?lesson=a",
            "\n# Books\ntitle: Raft\nRead it by Monday.",
            "\n- a\n- b",
            "# Links\ndate: Monday\nhttps://lab.example/?lesson=a",
            "# Plan\ndate: Monday\n- Votes: 5 min",
            "",
        ] {
            assert_eq!(count(&format!("---\n{slide}\n---\n# Two")), 0, "{slide}");
        }
        assert_eq!(count("---\ntitle: It never ends\n# One"), 0);
    }
}
