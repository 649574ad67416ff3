//! An exam to print, in several variants. Each question has its own run, which gives the key.

use std::fmt::Write as _;

use recraft_explain::words::legend::{self, LegendSymbol};
use recraft_explain::words::lists::without_repeats;
use recraft_history::Moment;
use recraft_i18n::punctuation::{signs, two_sentences, with_full_stop};
use recraft_i18n::t;
use recraft_i18n::xml::escape;
use recraft_lesson::Layout;
use recraft_scenario::player::Telling;
use recraft_scenario::practice::quiz::spread;
use recraft_scenario::practice::{Question, new_question};
use recraft_scene::compose::still;
use recraft_scene::kin::hue_of_first;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::svg::legend_mark;
use recraft_scene::view::{BoardView, View};
use recraft_sim::codec_of_record;
use recraft_sim::rng::split_mix;

const STYLE: &str = include_str!("exam/exam.css");
/// Exams are printed, often without colours.
pub const THEME: Theme = Theme::LightContrast;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exam {
    pub title: String,
    /// The name and the text of the template for each kind of question.
    pub templates: Vec<(String, String)>,
    pub questions: u32,
    pub variants: u32,
    pub seed: u64,
    /// The questions to replace by others of their kind.
    pub replaced: Vec<Position>,
}

codec_of_record!(Exam { title, templates, questions, variants, seed, replaced });

/// Where a question stands in an exam, such as `B3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// From 0.
    pub variant: u32,
    /// From 1.
    pub number: u32,
}

codec_of_record!(Position { variant, number });

/// How the command line or the page makes addresses. They have different libraries for this.
#[derive(Clone, Copy)]
pub struct Addresses<'a> {
    /// An address that contains the picture of a scene, which has this title.
    pub picture: fn(Scene, &str) -> String,
    /// The link to the run of a question, if the key has links.
    pub link: &'a dyn Fn(&Question, Moment) -> Option<Link>,
}

/// A link, or the reason why it cannot be made.
pub type Link = Result<String, String>;

/// One question of the exam.
struct Item {
    question: Question,
    /// Its number in the variant, from 1.
    number: u32,
}

impl Exam {
    /// Each variant has a letter.
    pub const VARIANTS_MAX: u32 = 26;

    /// The exam as one page of HTML: the variants, a sheet for the answers, and the key.
    ///
    /// # Errors
    /// If a question or a link cannot be made.
    pub fn page(&self, addresses: Addresses<'_>) -> Result<String, String> {
        let kinds = spread(&self.templates.iter().collect::<Vec<_>>(), self.questions as usize);
        let mut variants = Vec::new();
        let mut seen = Vec::new();
        for variant in 0..self.variants {
            let mut items = Vec::new();
            for (kind, number) in kinds.iter().zip(1..) {
                items.push(Item {
                    question: unseen_question(kind, self.seed, Position { variant, number }, &mut seen)?,
                    number,
                });
            }
            variants.push(items);
        }
        // Only now, so that all other questions stay as they are.
        for &Position { variant, number } in &self.replaced {
            let nth = number as usize - 1;
            variants[variant as usize][nth].question =
                unseen_question(kinds[nth], self.seed, Position { variant, number }, &mut seen)?;
        }
        page(&self.title, &variants, addresses)
    }
}

/// A question that the exam has not had yet.
fn unseen_question(
    kind: &(String, String),
    seed: u64,
    position: Position,
    seen: &mut Vec<u64>,
) -> Result<Question, String> {
    let (name, template) = kind;
    // Each position has its own seed, so that it does not depend on the number of variants.
    let mut sequence = seed ^ (u64::from(position.variant) << 40) ^ (u64::from(position.number) << 32);
    let (_, question) = new_question(template, split_mix(&mut sequence) >> 32, seen)
        .ok_or_else(|| t!("no question of the kind {name} was found. Try another seed", name))?;
    seen.push(question.looks());
    Ok(question)
}

fn letter(place: usize) -> char {
    char::from(b'A' + place as u8)
}

fn page(title: &str, variants: &[Vec<Item>], addresses: Addresses<'_>) -> Result<String, String> {
    let title = escape(title);
    let language = recraft_i18n::language_tag();
    let number = t!("Page {number}", number = "\" counter(page) \"");
    let footer = format!("@page {{ @bottom-center {{ content: \"{number}\"; }} }}");
    let pages: String = (0..variants.len()).map(letter).fold(footer, |all, own| {
        format!("{all}@page {own} {{ @top-right {{ content: \"{}\"; }} }}", t!("Variant {own}", own))
    });
    let mut out = format!(
        "<!doctype html>\n<html lang=\"{language}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <title>{title}</title><style>{STYLE}{pages}</style></head><body>\n"
    );
    let colon = signs().colon;
    let name = format!(
        "<p class=\"name\">{}{colon}<span></span> {}{colon}<span></span></p>",
        t!("Name"),
        t!("Student number")
    );
    let all = || variants.iter().enumerate().map(|(variant, items)| (letter(variant), items));
    for (own, items) in all() {
        let _ = writeln!(
            out,
            "<section style=\"page:{own}\"><h1>{}</h1>{name}<p>{}</p>{}",
            t!("{title}: variant {own}", title, own),
            t!(
                "Each question has exactly one right answer. The boxes below a node are its log, with the term of each entry."
            ),
            legend(items),
        );
        for item in items {
            write_item(&mut out, own, item, addresses);
        }
        out += "</section>\n";
    }
    for (own, items) in all() {
        let head = t!("{title}: answers, variant {own}", title, own);
        let _ = write!(out, "<section class=\"sheet\" style=\"page:{own}\"><h1>{head}</h1>{name}<table>");
        for Item { question, number } in items {
            let boxes: String = (0..question.choices.len())
                .map(|place| format!("<td>{} <i></i></td>", letter(place)))
                .collect();
            let _ = write!(out, "<tr><th>{number}</th>{boxes}</tr>");
        }
        out += "</table></section>\n";
    }
    for (own, items) in all() {
        let head = t!("{title}: key, variant {own}", title, own);
        let _ = write!(out, "<section class=\"key\" style=\"page:{own}\"><h1>{head}</h1><ol>");
        for Item { question, .. } in items {
            let _ = write!(out, "<li>{}</li>", answer(question, addresses)?);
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

/// Whether its run has a split or a merge, or begins with several clusters.
fn has_several_clusters(question: &Question) -> bool {
    question.report.world.lineage().iter().count() > 1
}

/// The picture of a question. It does not show what follows from the state of the nodes.
fn scene(question: &Question) -> Scene {
    // Clusters side by side have less room for their logs.
    let high = if has_several_clusters(question) { 430.0 } else { 330.0 };
    let at = asked_at(question);
    let report = &question.report;
    let layout = report.layout_at(at);
    let board = (layout != Layout::Ring)
        .then(|| BoardView { chances: layout == Layout::Chances, ..BoardView::default() });
    still(&report.run.world_at(at), &View { captions: false, asks: true, board, ..View::sized(760.0, high) })
}

/// The symbols in the pictures of these questions, with their meanings.
fn legend(items: &[Item]) -> String {
    let space = signs().space;
    let mut signs = Vec::new();
    for Item { question, .. } in items {
        signs.extend(scene(question).signs().iter().copied());
    }
    let has_other_clusters = items.iter().any(|item| has_several_clusters(&item.question));
    let mut out = String::from("<dl class=\"legend\">");
    // The others explain themselves, or are about what you can do on a screen.
    let is_needed = |mark| {
        signs.contains(&mark)
            && !matches!(mark, LegendSymbol::Badge | LegendSymbol::Keys | LegendSymbol::Hull)
    };
    for item in legend::legend().into_iter().filter(|item| is_needed(item.mark)) {
        let picture = legend_mark(item.mark, hue_of_first(0), THEME, 48.0);
        let title = escape(&with_full_stop(item.title));
        let meaning = escape(&meaning_on_paper(item, has_other_clusters));
        let _ = write!(out, "<div><dt>{picture}</dt><dd><b>{title}</b>{space}{meaning}</dd></div>");
    }
    out + "</dl>"
}

/// On paper, nobody can click or select. And an exam about one cluster says nothing of merges.
fn meaning_on_paper(item: legend::Item, has_other_clusters: bool) -> String {
    match item.mark {
        LegendSymbol::Fold => {
            let fold = t!("“1–40” stands for these entries. A grey block is a snapshot.");
            if has_other_clusters {
                two_sentences(fold, t!("A cluster’s name before index 1 is the data from a merge."))
            } else {
                fold.to_owned()
            }
        }
        _ => item.meaning.to_owned(),
    }
}

fn write_item(out: &mut String, variant: char, Item { question, number }: &Item, addresses: Addresses<'_>) {
    let _ = write!(
        out,
        "<article><h2>{variant}{number}</h2><p>{}</p><img src=\"{}\" alt=\"\"><ul>",
        escape(&question.asks),
        (addresses.picture)(scene(question), &t!("The run of question {number}", number))
    );
    for (place, choice) in question.choices.iter().enumerate() {
        let _ = write!(out, "<li><b>{}</b> {}</li>", letter(place), escape(choice));
    }
    *out += "</ul></article>\n";
}

/// The right choice, the reason in this state, and a link that contains the whole question.
fn answer(question: &Question, addresses: Addresses<'_>) -> Result<String, String> {
    let mut answer = format!(
        "<b>{}</b> {}",
        letter(question.right),
        escape(&with_full_stop(&question.choices[question.right]))
    );
    let revealed = question.report.told.iter().find_map(|told| match &told.what {
        Telling::Revealed { because, whys, .. } => Some((because, whys)),
        _ => None,
    });
    if let Some((because, whys)) = revealed {
        let _ = write!(answer, "{}{}", signs().space, escape(&without_repeats(because.iter().chain(whys))));
    }
    if let Some(address) = (addresses.link)(question, asked_at(question)).transpose()? {
        let _ = write!(answer, " <a href=\"{}\">{}</a>", escape(&address), t!("Open the run"));
    }
    Ok(answer)
}
