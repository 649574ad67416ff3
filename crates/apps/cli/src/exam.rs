//! `recraft exam`: an exam to print, in several variants.

use std::path::PathBuf;

use clap::Args;
use recraft_figure::{data_address, link};
use recraft_grading::exam::{Addresses, Exam, Position, THEME};
use recraft_scenario::library::Entry;
use recraft_scenario::practice::Question;
use recraft_scenario::practice::quiz::QUESTIONS_MAX;
use recraft_scene::animate::Animation;

use crate::embed::Lab;
use crate::files::print;
use crate::output::{FileKind, save};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// How many questions each variant has
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=i64::from(QUESTIONS_MAX)))]
    questions: u32,
    /// How many variants there are. They ask the same kinds of questions about other runs
    #[arg(long, value_name = "N", default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=i64::from(Exam::VARIANTS_MAX)))]
    variants: u32,
    /// Ask only these kinds of questions, such as 03-winner (default: all, in the order of the course)
    #[arg(long, value_name = "KIND", num_args = 1..)]
    kinds: Vec<String>,
    /// Ask only about Raft: nothing about membership changes, splits and merges
    #[arg(long, conflicts_with = "kinds")]
    only_raft: bool,
    /// Another seed makes another exam. The same seed makes the same exam with the same version of `recraft`
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Replace a question by another one of its kind: `--replace A3` is question 3 of variant A. Name it twice for the one
    /// after that
    #[arg(long, value_name = "QUESTION", num_args = 1..)]
    replace: Vec<String>,
    /// The title of the exam (default: "Raft and ReCraft", or "Raft" with --only-raft)
    #[arg(long)]
    title: Option<String>,
    /// The file to write (default: the standard output)
    #[arg(short, long, value_name = "FILE.html")]
    output: Option<PathBuf>,
    #[command(flatten)]
    lab: Lab,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let mut kinds = kinds(&options.kinds)?;
    if options.only_raft {
        kinds.retain(Entry::needs_only_raft);
    }
    let usual_title = if options.only_raft { "Raft" } else { "Raft and ReCraft" };
    let last = (b'A' + options.variants as u8 - 1) as char;
    if let Some(wrong) = options.replace.iter().find(|name| position(name, options).is_none()) {
        return Err(format!(
            "there is no question {wrong}. Write a name from A1 to {last}{}",
            options.questions
        ));
    }
    let exam = Exam {
        title: options.title.as_deref().unwrap_or(usual_title).to_owned(),
        templates: kinds.iter().map(|kind| (kind.name().to_owned(), kind.text())).collect(),
        questions: options.questions,
        variants: options.variants,
        seed: options.seed,
        replaced: options.replace.iter().filter_map(|name| position(name, options)).collect(),
    };
    let link = |question: &Question, at| {
        options.lab.lab.as_ref().map(|lab| link(lab, &question.text, &question.report, at))
    };
    let picture = |scene, title: &str| data_address(&Animation::still(&scene).svg(1, title, Some(THEME)));
    let page = exam.page(Addresses { picture, link: &link })?;
    match &options.output {
        Some(path) => save(path, FileKind::Html, &[], page)?,
        None => print(&page),
    }
    Ok(Verdict::Held)
}

fn kinds(wanted: &[String]) -> Result<Vec<Entry>, String> {
    let mut all = Entry::all_practice();
    let names: Vec<String> = all.iter().map(|entry| entry.name().to_owned()).collect();
    if let Some(unknown) = wanted.iter().find(|name| !names.contains(name)) {
        return Err(format!(
            "there is no kind of question called {unknown}. These exist: {}",
            names.join(", ")
        ));
    }
    all.retain(|entry| wanted.is_empty() || wanted.iter().any(|name| name == entry.name()));
    Ok(all)
}

/// The position of a question such as `A3`.
fn position(name: &str, options: &Options) -> Option<Position> {
    let letter = name.bytes().next()?.to_ascii_uppercase().checked_sub(b'A')?;
    let number = name.get(1..)?.parse().ok()?;
    let exists = u32::from(letter) < options.variants && (1..=options.questions).contains(&number);
    exists.then_some(Position { variant: u32::from(letter), number })
}
