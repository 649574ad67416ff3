//! Puts figures into Markdown files. Each scenario becomes a comment, and its picture comes after it. So the
//! figure can be updated later.

use recraft_scene::animate::Animation;

use crate::fences::{Block, END, LINK_TITLE};
use crate::{Passed, Style, animation, moment_at, moment_or_end, path_address, with_figures};

#[derive(Clone, Copy, Debug)]
pub struct Settings<'a> {
    /// The address of the lab that the pictures link to.
    pub lab: Option<&'a str>,
    /// The folder of the pictures, as the file refers to it.
    pub folder: &'a str,
    /// The beginning of the names of the pictures.
    pub name: &'a str,
    pub style: Style,
}

/// A Markdown file with its figures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    pub text: String,
    /// The names and contents of its pictures.
    pub pictures: Vec<(String, String)>,
    /// The lines of the blocks whose comment keeps the solution of a task. The comment is the author's only copy.
    pub solutions: Vec<usize>,
}

impl Document {
    /// Makes or updates all figures of a text.
    ///
    /// # Errors
    /// Returns all errors in its scenarios, each with line and column: `12:5: found …`.
    pub fn new(text: &str, settings: Settings<'_>) -> Result<Self, Vec<String>> {
        let mut document = Self::default();
        document.text = with_figures(text, |block, told| document.add(block, told, settings))?;
        Ok(document)
    }

    /// Adds the picture of a scenario. Returns the text that shows it.
    fn add(
        &mut self,
        block: &Block<'_>,
        told: &Passed<'_>,
        settings: Settings<'_>,
    ) -> Result<String, String> {
        let options = &told.options;
        let report = &told.report;
        if block.text.contains("-->") {
            return Err("a scenario in a Markdown file cannot contain `-->`".into());
        }
        if block.has_additions() {
            return Err(format!("this figure contains more than its picture. Move the rest below `{END}`"));
        }
        if told.scenario.task.as_ref().is_some_and(|task| task.solution_line.is_some()) {
            self.solutions.push(block.line);
        }
        let title = told.title();
        let end_us = report.world.now_us();
        let style = Style { logs: options.shows_logs(), ..settings.style };
        let (svg, at) = if let Some(chart) = crate::experiment(&told.scenario)? {
            (chart, moment_at(report, 0))
        } else if options.animate {
            let from_us = options.from_us.unwrap_or(0);
            (
                animation(report, (from_us, options.to_us.unwrap_or(end_us)), title, style),
                moment_at(report, from_us),
            )
        } else {
            let at = told.at.unwrap_or_else(|| moment_or_end(report, None));
            (Animation::still(&told.scene(at, style)).svg(1, title, style.theme), at)
        };
        let name = self.name(&format!("{}-{}", settings.name, slug(title)));
        let address = path_address(&format!("{}{name}", settings.folder));
        let image = format!("![{}]({address})", escape(title));
        let shown = match settings.lab {
            Some(lab) => {
                let address = told.link(lab, at)?;
                format!("[{image}]({address} \"{LINK_TITLE}\")")
            }
            None => image,
        };
        let options = if block.options.is_empty() { String::new() } else { format!(" {}", block.options) };
        self.pictures.push((name, svg));
        Ok(format!("<!-- recraft{options}\n{}-->\n\n{shown}\n\n{END}\n", block.text))
    }

    /// A name for the next picture that no other picture has.
    fn name(&self, wanted: &str) -> String {
        let is_free = |name: &String| !self.pictures.iter().any(|(other, _)| other == name);
        let others = (2..).map(|nth| format!("{wanted}-{nth}.svg"));
        std::iter::once(format!("{wanted}.svg")).chain(others).find(is_free).unwrap_or_default()
    }
}

/// Whether an SVG is a picture or a chart that a [`Document`] has made. Their style sheets begin in ways of their own.
#[must_use]
pub fn is_own_picture(svg: &str) -> bool {
    ["<style>.ground{fill:", "<style>svg{--back:"].iter().any(|style| svg.contains(style))
}

/// The address of the lab that the figures of a file link to.
#[must_use]
pub fn lab_of(text: &str) -> Option<&str> {
    let addresses = text.split("](").filter(|rest| rest.starts_with("http"));
    let mut labs = addresses.filter_map(|rest| {
        let link = rest.split([' ', ')', '\n']).next()?;
        ["#r=", "#scenario="].iter().find_map(|begin| Some(link.split_once(begin)?.0))
    });
    labs.next()
}

fn slug(title: &str) -> String {
    let plain: String =
        title.to_lowercase().chars().map(|c| if c.is_ascii_alphanumeric() { c } else { ' ' }).collect();
    plain.split_whitespace().take(8).collect::<Vec<_>>().join("-")
}

fn escape(title: &str) -> String {
    title
        .chars()
        .flat_map(|c| ['\\'].into_iter().filter(move |_| "[]\\*_`<".contains(c)).chain([c]))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# Title\n\n```recraft at=300ms\nrecraft scenario 1\ntitle \"A crash\"\nnodes 3\n\nuntil c1 has a leader\ncrash the leader of c1\n```\n\nMore.\n";

    fn document(text: &str) -> Result<Document, Vec<String>> {
        let style = Style { size: (400.0, 300.0), ..Style::default() };
        let settings =
            Settings { lab: Some("https://lab.example"), folder: "figures/", name: "readme", style };
        Document::new(text, settings)
    }

    #[test]
    fn the_picture_of_a_step_has_only_the_marks_that_it_names() {
        let has_client = |step: usize| {
            let text = format!(
                "```recraft step={step}\nrecraft scenario 1\nshow only what is named\nnodes 3\nk1 puts x = 1\nsay \"Look at n1.\"\nsay \"Look at k1.\"\n```\n"
            );
            document(&text).unwrap().pictures[0].1.contains(">k1<")
        };
        assert_eq!([has_client(1), has_client(2)], [false, true]);
    }

    #[test]
    fn each_kind_of_picture_is_recognised_as_our_own() {
        let chart = "```recraft\nrecraft scenario 1\nnodes 3\nseeds 2\nmeasure elections within 1s\n```\n";
        for text in [TEXT, &TEXT.replace("at=300ms", "animate"), chart] {
            assert!(is_own_picture(&document(text).unwrap().pictures[0].1), "{text}");
        }
        assert!(!is_own_picture("<svg role=\"img\"><title>Mine</title><style>.a{fill:red}</style></svg>"));
    }

    #[test]
    fn what_an_author_adds_to_a_figure_is_not_deleted() {
        let made = document(TEXT).unwrap().text;
        for added in ["*Figure 1*\n\n", "![Mine](mine.png)\n", "<!-- check this -->\n", "[More](more.md)\n"] {
            let errors = document(&made.replace(END, &format!("{added}{END}"))).unwrap_err();
            assert!(errors[0].ends_with("Move the rest below `<!-- /recraft -->`"), "{added}: {errors:?}");
        }
        assert!(document(&made.replace("Lab\")", "Lab\") A caption.")).is_err());
        assert!(document(&made.replace(END, &format!("{END} A caption."))).is_err());
        assert!(document(&made.replace("readme-a-crash.svg", "mine.png")).is_err());
        assert!(document(&made.replace(" \"Open in ReCraft Lab\"", "")).is_err(), "another link");
        let with_signs = document(&TEXT.replace("A crash", "A [crash] of *n_1* <&> `x` ![y](z)")).unwrap();
        assert_eq!(document(&with_signs.text).unwrap(), with_signs);
    }

    #[test]
    fn a_block_can_name_a_level() {
        let level = document("```recraft scenario=level-2-whose-log step=1\n```\n").unwrap();
        assert_eq!(level.pictures[0].0, "readme-whose-log.svg");
    }

    #[test]
    fn a_scenario_becomes_a_picture_with_a_link() {
        let first = document(TEXT).unwrap();
        assert_eq!(first.pictures[0].0, "readme-a-crash.svg");
        assert!(first.pictures[0].1.starts_with("<svg "));
        let begin = "# Title\n\n<!-- recraft at=300ms\nrecraft scenario 1\n";
        assert!(first.text.starts_with(begin), "{}", first.text);
        assert!(
            first.text.contains("-->\n\n[![A crash](figures/readme-a-crash.svg)](https://lab.example/#r="),
            "{}",
            first.text
        );
        assert!(first.text.ends_with("\n\n<!-- /recraft -->\n\nMore.\n"), "{}", first.text);
        assert_eq!(document(&first.text).unwrap(), first);
    }

    #[test]
    fn a_figure_stays_in_its_list_or_quotation() {
        for (first, others) in [("1. ", "   "), ("10) - ", "      "), ("> ", "> ")] {
            let block = TEXT.split_once("```recraft").unwrap().1.split_once("\n\nMore").unwrap().0;
            let lines = format!("Text.\n\n```recraft{block}\n\nMore.");
            let item: Vec<String> = lines.lines().map(|line| format!("{others}{line}")).collect();
            let text = format!("{first}{}\n", &item.join("\n")[others.len()..]);
            let made = document(&text).unwrap();
            assert_eq!(made.pictures.len(), 1, "{text}");
            assert!(
                made.text.contains(&format!("\n{others}<!-- recraft at=300ms\n{others}recraft scenario 1\n"))
            );
            assert!(made.text.contains(&format!("\n{others}[![A crash](")), "{}", made.text);
            // A line without the margin would end the list.
            let is_inside = |line: &str| line.is_empty() || line.starts_with(others.trim_end_matches(' '));
            assert!(made.text.lines().skip(1).all(is_inside), "{}", made.text);
            assert_eq!(document(&made.text).unwrap(), made, "the figure can be updated");
            let wrong = document(&made.text.replace("nodes 3", "nodes lots")).unwrap_err();
            assert!(wrong[0].starts_with(&format!("6:{}: ", others.len() + 7)), "{wrong:?}");
        }
    }

    #[test]
    fn a_block_can_name_a_step_of_the_library() {
        let block = |options: &str| document(&format!("```recraft {options}\n```\n"));
        let joint = block("scenario=watch-a-split step=4 title=\"The dare\" lang=es").unwrap();
        assert_eq!(joint.pictures[0].0, "readme-the-dare.svg");
        assert!(joint.pictures[0].1.contains("AND"));
        assert!(!block("scenario=watch-a-split step=1").unwrap().pictures[0].1.contains("AND"));
        assert_eq!(document(&joint.text).unwrap(), joint);
        assert!(block("scenario=merg").unwrap_err()[0].ends_with("did you mean merge?"));
        assert!(block("scenario=watch-a-split step=9").unwrap_err()[0].ends_with("this scenario has 8"));
    }

    #[test]
    fn the_figure_of_a_flashback_shows_and_opens_its_own_state() {
        let story = "recraft scenario 1\nnodes 3\nsay \"A\"\ncrash n3\nsay \"B\"\nyour move \"C\"\nallow crash\n\
                     go back to step 1\nend\n";
        for (step, is_flashback) in [(2, false), (3, true)] {
            let block = document(&format!("```recraft step={step}\n{story}```\n")).unwrap();
            assert_eq!(block.pictures[0].1.contains(">down<"), !is_flashback, "step {step}");
            assert_eq!(block.text.contains("?step=3#"), is_flashback, "step {step}");
        }
    }

    #[test]
    fn a_file_keeps_its_line_ends() {
        let windows = document(&TEXT.replace('\n', "\r\n")).unwrap();
        assert_eq!(windows.text, document(TEXT).unwrap().text.replace('\n', "\r\n"));
        assert_eq!(document(&windows.text).unwrap(), windows);
    }

    #[test]
    fn a_picture_in_a_folder_with_any_name_is_found() {
        let style = Style { size: (400.0, 300.0), ..Style::default() };
        let settings = Settings { lab: None, folder: "my figs (1)/", name: "c#-100%", style };
        let made = Document::new(TEXT, settings).unwrap();
        assert_eq!(made.pictures[0].0, "c#-100%-a-crash.svg");
        assert!(made.text.contains("](my%20figs%20%281%29/c%23-100%25-a-crash.svg)"), "{}", made.text);
    }

    #[test]
    fn the_lab_address_is_found_in_the_links_of_a_file() {
        assert_eq!(lab_of(&document(TEXT).unwrap().text), Some("https://lab.example/"));
        assert_eq!(lab_of("[text](https://other.example/#part)"), None);
    }

    #[test]
    fn the_link_of_a_scenario_with_captions_contains_its_text() {
        let captioned = TEXT.replace("until c1", "say \"Three nodes.\"\nuntil c1");
        assert!(document(&captioned).unwrap().text.contains("https://lab.example/#scenario="));
    }

    #[test]
    fn a_changed_scenario_changes_its_picture_and_errors_name_the_line() {
        let first = document(TEXT).unwrap();
        let changed = document(&first.text.replace("nodes 3", "nodes 5")).unwrap();
        assert!(changed.pictures != first.pictures && changed.text != first.text);
        let wrong = document(&first.text.replace("nodes 3", "nodes lots")).unwrap_err();
        assert!(wrong[0].starts_with("6:7: "), "{wrong:?}");
    }

    #[test]
    fn examples_and_other_comments_stay_as_they_are() {
        for text in [
            format!("````markdown\n{TEXT}````\n"),
            "````markdown\n<!-- recraft\nnot a scenario\n-->\n````\n".into(),
            "<!-- recraft: legend -->\n\n<!--\nA comment.\n-->\n\nText.\n".into(),
            TEXT.replace("at=300ms", "text"),
        ] {
            assert_eq!(document(&text).unwrap(), Document { text, ..Document::default() });
        }
    }
}
