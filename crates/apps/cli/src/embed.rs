//! `recraft link` and `recraft embed`: put a scenario into other pages.

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use recraft_figure::{
    Style, animation, data_address, html, link, moment, moment_at, moment_or_end, path_address, picture,
};
use recraft_history::Moment;
use recraft_scenario::model::Scenario;
use recraft_scenario::{Report, play_in_its_edition};

use crate::files::{complain, load_whole, print};
use crate::library;
use crate::output::{FileKind, save};
use crate::verdict::Verdict;

/// Where the lab is.
#[derive(Debug, Args)]
pub(crate) struct Lab {
    /// The URL of your lab (default: the environment variable RECRAFT_LAB)
    #[arg(long, value_name = "URL", env = "RECRAFT_LAB", hide_env = true, value_parser = address)]
    pub(crate) lab: Option<String>,
}

impl Lab {
    fn needed(&self) -> Result<&str, &'static str> {
        let missing = "the URL of your lab is missing: write --lab https://lab.example/, or set RECRAFT_LAB";
        self.lab.as_deref().ok_or(missing)
    }
}

fn address(text: &str) -> Result<String, String> {
    let is_web = ["https://", "http://"].iter().any(|scheme| text.starts_with(scheme));
    let is_plain = !text.contains(|c: char| c.is_whitespace() || c.is_control() || "\"<>()".contains(c));
    if !is_web || !is_plain {
        return Err("write a URL such as https://lab.example/".into());
    }
    Ok(text.to_owned())
}

#[derive(Debug, Args)]
pub(crate) struct LinkOptions {
    /// The scenario; - is the standard input; `chapters-1-3` are three chapters as homework, and `practice-10` is a quiz with ten questions
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Open the run at this moment, such as 300ms or 1.5s (default: the beginning)
    #[arg(long, value_name = "TIME", value_parser = moment)]
    at: Option<u64>,
    /// Let students also type this when they hand in their work
    #[arg(long, value_name = "WHAT")]
    ask: Option<Ask>,
    #[command(flatten)]
    lab: Lab,
}

/// What a hand-in contains besides the name. `recraft grade` finds the student in the class list by it.
#[derive(Clone, Copy, Debug, ValueEnum)]
enum Ask {
    /// The student number
    Number,
    /// The email address
    Mail,
}

#[derive(Debug, Args)]
pub(crate) struct EmbedOptions {
    /// The scenario; - is the standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Show this moment, such as 300ms or 1.5s (default: the end)
    #[arg(long, value_name = "TIME", value_parser = moment, conflicts_with = "animate")]
    at: Option<u64>,
    /// Show an animation
    #[arg(long)]
    animate: bool,
    /// Write the picture to this file, and refer to it (default: the HTML contains the picture)
    #[arg(long, value_name = "FILE.svg")]
    picture: Option<PathBuf>,
    #[command(flatten)]
    lab: Lab,
}

pub(crate) fn print_link(options: &LinkOptions) -> Result<Verdict, String> {
    let ask = options.ask.map(|ask| match ask {
        Ask::Number => "ask=number",
        Ask::Mail => "ask=mail",
    });
    if let Some(query) = library::query_of_homework(&options.file)? {
        let ask = match ask {
            Some(ask) => format!("&{ask}"),
            // Chapters are homework only if their link asks for a hand-in.
            None if query.starts_with("chapters=") => "&ask=name".to_owned(),
            None => String::new(),
        };
        print(&format!(
            "{}?{query}{ask}\n",
            options.lab.needed()?.split(['#', '?']).next().unwrap_or_default()
        ));
        return Ok(Verdict::Held);
    }
    let Some((scenario, report)) = run(&options.file) else { return Ok(Verdict::BadInput) };
    let link = linked(&options.lab, &scenario.text, &report, moment_at(&report, options.at.unwrap_or(0)))?;
    let link = ask.map_or_else(|| link.clone(), |ask| link.replacen('#', &format!("?{ask}#"), 1));
    print(&format!("{link}\n"));
    Ok(Verdict::of_scenario(&options.file, &report))
}

pub(crate) fn print_html(options: &EmbedOptions) -> Result<Verdict, String> {
    let Some((scenario, report)) = run(&options.file) else { return Ok(Verdict::BadInput) };
    let title = scenario.title.clone().unwrap_or_else(|| "A scenario".into());
    let style = Style::default();
    let end_us = report.world.now_us();
    let at_us = if options.animate { Some(0) } else { options.at };
    let shared = if at_us.is_none() { crate::link::moment_of_run(&options.file) } else { None };
    let at = shared.unwrap_or_else(|| moment_or_end(&report, at_us));
    let svg = if let Some(chart) = recraft_figure::experiment(&scenario)? {
        chart
    } else if options.animate {
        animation(&report, (0, end_us), &title, style)
    } else {
        picture(&report, at, &title, style)
    };
    let link = linked(&options.lab, &scenario.text, &report, at)?;
    let address = match &options.picture {
        None => data_address(&svg),
        Some(path) => {
            save(path, FileKind::Svg, &[&options.file], svg)?;
            path_address(&path.to_string_lossy())
        }
    };
    print(&html(&address, &title, &link));
    Ok(Verdict::of_scenario(&options.file, &report))
}

fn run(file: &Path) -> Option<(Scenario, Report)> {
    match load_whole(file) {
        Ok(scenario) => {
            let report = play_in_its_edition(&scenario);
            Some((scenario, report))
        }
        Err(bad) => {
            complain(file, &bad);
            None
        }
    }
}

fn linked(lab: &Lab, text: &str, report: &Report, at: Moment) -> Result<String, String> {
    link(lab.needed()?, text, report, at)
}
