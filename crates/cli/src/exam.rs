//! `recraft exam`: an exam to print, in several variants. Each question has its own run, which gives the key.

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use recraft_figure::{Style, data_address, link};
use recraft_history::Moment;
use recraft_scene::kin::hue_of_first;
use recraft_scene::palette::Theme;
use recraft_scene::svg::{escape, legend_mark};
use recraft_script::library::Entry;
use recraft_script::player::Telling;
use recraft_script::practice::quiz::{QUESTIONS_MAX, spread};
use recraft_script::practice::{Question, new_question};
use recraft_sim::rng::split_mix;
use recraft_telling::words::legend::{self, Mark};
use recraft_telling::words::lists::without_repeats;

use crate::embed::Lab;
use crate::files::{print, save};
use crate::verdict::Verdict;

const STYLE: &str = include_str!("exam/exam.css");

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// How many questions each variant has
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=i64::from(QUESTIONS_MAX)))]
    questions: u32,
    /// How many variants there are. They ask the same kinds of questions about other runs
    #[arg(long, value_name = "N", default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=26))]
    variants: u32,
    /// Ask only these kinds of questions, such as 03-winner (default: all, in the order of the course)
    #[arg(long, value_name = "KIND", num_args = 1..)]
    kinds: Vec<String>,
    /// Another seed makes another exam. The same seed makes the same exam with the same version of `recraft`
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Replace a question by another one of its kind: `--replace A3` is question 3 of variant A. Name it twice for the one
    /// after that
    #[arg(long, value_name = "QUESTION", num_args = 1..)]
    replace: Vec<String>,
    /// The title of the exam
    #[arg(long, default_value = "Raft and ReCraft")]
    title: String,
    /// The file to write (default: the standard output)
    #[arg(short, long, value_name = "FILE.html")]
    output: Option<PathBuf>,
    #[command(flatten)]
    lab: Lab,
}

/// One question of the exam.
struct Item {
    question: Question,
    /// Its number in the variant, from 1.
    number: u32,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let kinds = kinds(&options.kinds)?;
    let last = (b'A' + options.variants as u8 - 1) as char;
    if let Some(wrong) = options.replace.iter().find(|name| place(name, options).is_none()) {
        return Err(format!(
            "there is no question {wrong}. Write a name from A1 to {last}{}",
            options.questions
        ));
    }
    let kinds = spread(&kinds.iter().collect::<Vec<_>>(), options.questions as usize);
    let (mut variants, mut seen) = (Vec::new(), Vec::new());
    for variant in 0..options.variants {
        let mut items = Vec::new();
        for (kind, number) in kinds.iter().zip(1..) {
            items.push(Item { question: find(kind, options.seed, (variant, number), &mut seen)?, number });
        }
        variants.push(items);
    }
    // Only now, so that all other questions stay as they are.
    for (variant, number) in options.replace.iter().filter_map(|name| place(name, options)) {
        let nth = number as usize - 1;
        variants[variant as usize][nth].question =
            find(kinds[nth], options.seed, (variant, number), &mut seen)?;
    }
    let page = page(options, &variants)?;
    match &options.output {
        Some(path) => save(path, &page)?,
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

/// The variant, from 0, and the number of a question such as `A3`.
fn place(name: &str, options: &Options) -> Option<(u32, u32)> {
    let letter = name.bytes().next()?.to_ascii_uppercase().checked_sub(b'A')?;
    let number = name.get(1..)?.parse().ok()?;
    let exists = u32::from(letter) < options.variants && (1..=options.questions).contains(&number);
    exists.then_some((u32::from(letter), number))
}

/// A question that the exam has not had yet.
fn find(
    kind: &Entry,
    seed: u64,
    (variant, number): (u32, u32),
    seen: &mut Vec<u64>,
) -> Result<Question, String> {
    let mut sequence = seed ^ (u64::from(variant) << 40) ^ (u64::from(number) << 32);
    let (_, question) = new_question(&kind.text(), split_mix(&mut sequence) >> 32, seen)
        .ok_or_else(|| format!("no question of the kind {} was found. Choose another --seed", kind.name()))?;
    seen.push(question.looks());
    Ok(question)
}

fn letter(place: usize) -> char {
    char::from(b'A' + place as u8)
}

/// The exam as one page of HTML: the variants, a sheet for the answers, and the key.
fn page(options: &Options, variants: &[Vec<Item>]) -> Result<String, String> {
    let title = escape(&options.title);
    let pages: String = (0..variants.len()).map(letter).fold(String::new(), |all, own| {
        format!("{all}@page {own} {{ @top-right {{ content: \"Variant {own}\"; }} }}")
    });
    let mut out = format!(
        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{title}</title><style>{STYLE}{pages}</style></head><body>\n"
    );
    let name = "<p class=\"name\">Name: <span></span></p>";
    for (variant, items) in variants.iter().enumerate() {
        let _ = writeln!(
            out,
            "<section style=\"page:{own}\"><h1>{title}: variant {own}</h1>{name}<p>Each question has exactly one right answer. The boxes \
             below a node are its log, with the term of each entry.</p>{legend}",
            own = letter(variant),
            legend = legend(items)
        );
        items.iter().for_each(|item| write_item(&mut out, letter(variant), item));
        out += "</section>\n";
    }
    for (variant, items) in variants.iter().enumerate() {
        let _ = write!(
            out,
            "<section class=\"sheet\" style=\"page:{0}\"><h1>{title}: answers, variant {0}</h1>{name}<table>",
            letter(variant)
        );
        for Item { question, number } in items {
            let boxes: String = (0..question.choices.len())
                .map(|place| format!("<td>{} <i></i></td>", letter(place)))
                .collect();
            let _ = write!(out, "<tr><th>{number}</th>{boxes}</tr>");
        }
        out += "</table></section>\n";
    }
    for (variant, items) in variants.iter().enumerate() {
        let _ = write!(
            out,
            "<section class=\"key\" style=\"page:{0}\"><h1>{title}: key, variant {0}</h1><ol>",
            letter(variant)
        );
        for Item { question, .. } in items {
            let _ = write!(out, "<li>{}</li>", answer(question, options)?);
        }
        out += "</ol></section>\n";
    }
    Ok(out + "</body></html>\n")
}

/// When the question is asked.
fn asked_at(question: &Question) -> Moment {
    let asked = question.report.told.iter().find(|told| matches!(told.what, Telling::Asked(_)));
    asked.map_or(Moment::after(0), |told| told.at)
}

fn style(question: &Question) -> Style {
    // Clusters side by side have less room for their logs.
    let high = if question.report.world.lineage().iter().count() > 1 { 430.0 } else { 330.0 };
    Style { size: (760.0, high), theme: Some(Theme::LightContrast), logs: false }
}

/// The symbols in the pictures of these questions, with their meanings.
fn legend(items: &[Item]) -> String {
    let mut signs = Vec::new();
    for Item { question, .. } in items {
        let scene = recraft_figure::asked(&question.report, asked_at(question), style(question));
        signs.extend(scene.signs().iter().copied());
    }
    let mut out = String::from("<dl class=\"legend\">");
    // The others explain themselves, or are about what you can do on a screen.
    let is_needed = |mark| signs.contains(&mark) && !matches!(mark, Mark::Badge | Mark::Keys | Mark::Hull);
    for item in legend::legend().into_iter().filter(|item| is_needed(item.mark)) {
        let picture = legend_mark(item.mark, hue_of_first(0), Theme::LightContrast, 48.0);
        let (title, meaning) = (escape(item.title), escape(item.meaning));
        let _ = write!(out, "<div><dt>{picture}</dt><dd><b>{title}.</b> {meaning}</dd></div>");
    }
    out + "</dl>"
}

fn write_item(out: &mut String, variant: char, Item { question, number }: &Item) {
    let style = style(question);
    let drawn = recraft_figure::question(
        &question.report,
        asked_at(question),
        &format!("The run of question {number}"),
        style,
    );
    let _ = write!(
        out,
        "<article><h2>{variant}{number}</h2><p>{}</p><img src=\"{}\" alt=\"\"><ul>",
        escape(&question.asks),
        data_address(&drawn)
    );
    for (place, choice) in question.choices.iter().enumerate() {
        let _ = write!(out, "<li><b>{}</b> {}</li>", letter(place), escape(choice));
    }
    *out += "</ul></article>\n";
}

/// The right choice, the reason in this state, and a link that contains the whole question.
fn answer(question: &Question, options: &Options) -> Result<String, String> {
    let mut answer = format!(
        "<b>{}</b> {}.",
        letter(question.right),
        escape(question.choices[question.right].trim_end_matches('.'))
    );
    let revealed = question.report.told.iter().find_map(|told| match &told.what {
        Telling::Revealed { because, whys, .. } => Some((because, whys)),
        _ => None,
    });
    if let Some((because, whys)) = revealed {
        let _ = write!(answer, " {}", escape(&without_repeats(because.iter().chain(whys))));
    }
    if let Some(lab) = &options.lab.lab {
        let address = link(lab, &question.text, &question.report, asked_at(question))?;
        let _ = write!(answer, " <a href=\"{}\">Open the run</a>", escape(&address));
    }
    Ok(answer)
}
