//! The player of a lesson: captions, questions, and the buttons Next and Back.
//!
//! # What tests can rely on
//!
//! The player is `#lesson`. It has these attributes:
//!
//! - `data-place`: the number of the shown beat, from 0;
//! - `data-beats`: the number of beats;
//! - `data-left`: whether the user has left the script by changing the run;
//! - `data-moving`: whether the run is playing to the next beat.
//!
//! The button for the next beat is `#lesson-next`, and the button for the previous one is `#lesson-back`. The
//! choices are `[data-choice="0"]` and so on.

use recraft_explain::words::lists::{all_of, without_repeats};
use recraft_i18n::punctuation::{signs, with_brackets};
use recraft_i18n::{NodeNames, t};
use recraft_lesson::{BeatText, Group, Link, source_host, with_node_names};
use recraft_scenario::lesson::pages_before;
use recraft_scene::view::target_of;
use recraft_session::input::{Destination, Effect, Intent};
use recraft_session::{Action, LessonCard, LessonStep, MoveCard, ReaderState};
use yew::prelude::*;

use super::ways::{named_hand_in, try_it, ways};
use crate::activity::{Activity, Asker, Kept};
use crate::features::introductions;
use crate::features::moves::card as moves;
use crate::features::presenter::hands::Hands;
use crate::features::you::level;
use crate::msg::{Dialog, LessonsMsg, Msg, Tab};
use crate::page::Page;
use crate::page::library::scenario;
use crate::ui::caption::{Addition, Close, Heading, Progress};
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::{Names, styled};
use crate::ui::notice::way_home;
use crate::ui::press::{act, icon_button, intend, press};
use crate::ui::rows::{Room, Rows, are_short};

/// The task that follows a lesson.
pub struct NowYou {
    /// What to do.
    pub text: String,
    /// Opens the task.
    pub begin: Msg,
}

/// What is around the player.
#[derive(Clone, Copy)]
pub struct Around<'a> {
    pub activity: &'a Activity,
    pub state: ReaderState,
    /// What the main button does.
    pub forward: &'a Effect,
    /// Whether the end leads back to the user's own run.
    pub offers_own_run: bool,
    /// Whether the end offers to hand in the answers.
    pub hands_in: bool,
    /// Whether the card is in a figure that shows no heading.
    pub is_figure: bool,
    /// The lesson or scenario whose caption led here.
    pub way_back: Option<&'a Kept>,
    /// The raised hands, if there is a room.
    pub hands: Option<&'a Hands>,
    /// What is happening on the stage. It replaces a caption while the run plays on.
    pub now: &'a str,
    pub your_move: Option<&'a MoveCard>,
    /// The steps for which the card keeps room.
    pub steps: &'a [Room],
    pub names: Names<'a>,
}

pub fn heading(card: &LessonCard, page: &Page) -> Heading {
    let activity = page.activity();
    let on = &page.on;
    let (label, title) = if activity.question().is_some() {
        (t!("Stop practising"), t!("Stop practising; the run stays open"))
    } else if activity.is_scenario() {
        (t!("Close the captions"), t!("Close the captions; the run stays open"))
    } else {
        (t!("Close the lesson"), t!("Close the lesson; its run stays open"))
    };
    // The run of a lesson has pins that the reader never placed, and that of a puzzle would show its mistake.
    // Closing only the captions would end a teacher's quiz, and Learn could not lead back to it.
    let is_of_course = activity.name_in_course().is_some() || introductions::has(activity);
    let leaves_run = is_of_course || card.hides_mistake() || activity.is_teachers_quiz();
    let close = if leaves_run && page.embedded.is_none() {
        Close { id: "lesson-close", label, title: label, sends: Msg::Sandbox }
    } else {
        Close { id: "lesson-close", label, title, sends: Msg::Act(Action::Lesson(LessonStep::Close)) }
    };
    let (before, pages) = pages(card);
    let has_progress = pages > 0 && activity.question().is_none();
    let edit = (activity.asker() == Some(Asker::Author)).then(|| {
        icon_button(Icon::Pen, t!("Edit this lesson"), t!("Edit this lesson"))
            .id("lesson-edit")
            .on_click(press(on, Msg::Open(Some(Dialog::Writing))))
    });
    let title = match level::number(card) {
        Some(number) => t!("Level {number}: {title}", number, title = card.lesson.title),
        None => card.lesson.title.clone(),
    };
    let progress = has_progress.then(|| Progress { page: (before + 1).min(pages), pages });
    Heading { title, progress, button: edit, close }
}

/// The player. `heading` is empty if the header of the page has it. `links` are the targets of the shown caption with their
/// titles.
pub fn lesson(
    card: &LessonCard,
    heading: Html,
    after: &Destination,
    links: &[(Link, String)],
    addition: Addition,
    task: Option<NowYou>,
    around: Around<'_>,
) -> Element {
    let Around { activity, hands, now, names, your_move, steps, .. } = around;
    let on = names.on;
    let has_task = task.is_some();
    let name = if activity.question().is_some() {
        t!("Practice")
    } else if activity.is_scenario() {
        t!("Scenario")
    } else {
        t!("Lesson")
    };
    let meanwhile = meanwhile(card, activity, now);
    let hides_caption = meanwhile.is_some();
    let said = says(card, activity, after, has_task, names);
    let words = div("says")
        .id("lesson-says")
        .attr("aria-live", "polite")
        .attr("aria-atomic", "true")
        .child(meanwhile)
        .child(match your_move {
            Some(your_move) => moves::words(your_move, said, names),
            None => fragment().child(said),
        })
        .child(addition.text);
    let task = if card.is_over() { task } else { None };
    let act = fragment()
        .child(moves::act_of_lesson(your_move, names))
        .child(task.map(|task| now_you(task, after, on, names.session.names())))
        .child(choices(card, hands, on, names.session.names()))
        .child(div("besides").child(addition.buttons).child(other_ways(card, after, around)))
        .child((!links.is_empty()).then(|| see(links, on)));
    let rows = Rows { steps: steps.to_vec(), words, act, ways: ways(card, after, has_task, around) };
    section("lesson")
        .id("lesson")
        .label(name)
        .attr("data-place", card.place.to_string())
        .attr("data-beats", card.lesson.script.beats.len().to_string())
        .truth("data-left", card.left)
        .truth("data-moving", card.moving)
        .class_if("between", hides_caption)
        .class_if("answered", matches!(card.says(), Some(BeatText::Answer { .. })))
        .child(heading)
        .child(rows.draw())
}

/// What replaces the caption while the run plays on. In a story of the course, the caption stays, because the headline of the
/// Sandbox has terms that the story has not taught.
fn meanwhile(card: &LessonCard, activity: &Activity, now: &str) -> Option<Element> {
    if !card.is_between || introductions::has(activity) {
        return None;
    }
    Some(p("meanwhile").attr("aria-hidden", "true").child(t!("Playing: {what}", what = now)))
}

/// The buttons that lead out of the lesson.
fn other_ways(card: &LessonCard, after: &Destination, around: Around<'_>) -> Element {
    let on = around.names.on;
    let takes_answers =
        around.activity.takes_answers(card) && !matches!(after, Destination::Beginning | Destination::HandIn);
    let is_of_chapter = around.activity.chapter_work().is_some();
    let offers_free_run = (after.is_stop() && around.activity.is_scenario())
        || (*after == Destination::HandIn && !is_of_chapter);
    let hands_in = around.hands_in && card.is_over() && takes_answers;
    fragment()
        .child(around.way_back.map(|kept| way_back(kept, on)))
        .child(
            (card.is_over() && offers_free_run)
                .then(|| try_it(button("button")).on_click(act(on, Action::Lesson(LessonStep::Close)))),
        )
        .child(hands_in.then(|| hand_in(on)))
        .child((around.offers_own_run && card.is_over()).then(|| way_home(on)))
}

/// The button to what has led the reader here.
pub fn way_back(kept: &Kept, on: &Callback<Msg>) -> Element {
    let name = if kept.visit.activity.question().is_some() {
        t!("Back to the quiz").to_owned()
    } else {
        t!("Back to “{title}”", title = kept.run.title())
    };
    let back = button("button").id("lesson-return").on_click(press(on, Msg::GoBack(kept.visit.number)));
    back.child(Icon::Backward.draw()).child(name)
}

pub(super) fn hand_in(on: &Callback<Msg>) -> Element {
    named_hand_in(button("button")).on_click(press(on, Msg::Open(Some(Dialog::HandIn))))
}

/// How many pages come before the shown one, and how many there are. Those of side roads count, too.
pub fn pages(card: &LessonCard) -> (usize, usize) {
    let (script, place, aside) = match &card.fork {
        Some(fork) => (&fork.lesson.script, fork.place, (card.place + 1).saturating_sub(fork.shared)),
        None => (&card.lesson.script, card.place, 0),
    };
    (pages_before(script, place, scenario) + aside, pages_before(script, usize::MAX, scenario))
}

/// The lessons, scenarios and views to which a caption links, as buttons, and its sources.
fn see(links: &[(Link, String)], on: &Callback<Msg>) -> Html {
    let one = |(place, (link, title)): (usize, &(Link, String))| {
        let opens = match link {
            Link::Lesson(name) => Msg::Lessons(LessonsMsg::Begin(name.clone())),
            Link::Scenario(name) | Link::SideRoad { name, .. } => Msg::OpenScenario(name.clone()),
            Link::View(name) => Msg::Show(Tab::named(name).unwrap_or(Tab::Events)),
            Link::Source { url, .. } => return el("li").child(source_link(title, url)),
        };
        el("li").child(
            button("button").id(format!("see-{place}")).on_click(press(on, opens)).child(title.clone()),
        )
    };
    el("ul").class("see").label(t!("See also")).children(links.iter().enumerate().map(one)).into()
}

/// Opens in a new tab, so that the run stays.
fn source_link(title: &str, url: &str) -> Option<Element> {
    let host = source_host(url)?;
    let link = el("a")
        .class("button")
        .attr("href", url.to_owned())
        .attr("target", "_blank")
        .attr("rel", "noopener noreferrer");
    Some(link.child(with_brackets(title, host)))
}

fn now_you(task: NowYou, after: &Destination, on: &Callback<Msg>, names: &NodeNames) -> Html {
    div("now-you")
        .child(p("caption-text").child(el("strong").child(t!("Now you: "))).child(styled(&task.text, names)))
        .child(
            button("button")
                .class_if("primary", !after.is_stop())
                .id("lesson-task")
                .on_click(press(on, task.begin))
                .child(t!("Start the task"))
                .child(Icon::Forward.draw()),
        )
        .into()
}

fn says(
    card: &LessonCard,
    activity: &Activity,
    after: &Destination,
    has_task: bool,
    names: Names<'_>,
) -> Html {
    if card.left {
        return fragment()
            .child(p("caption-text").child(t!("You are exploring on your own.")))
            .child(p("aside").child(t!(
                "Try whatever you like: this is your own branch of the run. You can go back to where you stopped."
            )))
            .into();
    }
    let Some(says) = card.says() else { return over(card, activity, after, has_task, names.session.names()) };
    match says {
        BeatText::Caption { text, phrases, .. } => fragment()
            .child(title(card, after).filter(|title| *title != text).map(|title| p("asks").child(title)))
            .child(names.paragraph_with(text, phrases))
            .child(highlighted(card, names.session.names()))
            .child(outlined(card, names.session.names()))
            .into(),
        BeatText::Question { text, choices, .. } => fragment()
            .child(p("asks lead-in").child(if choices.is_empty() {
                t!("Question")
            } else {
                t!("What do you think?")
            }))
            .child(names.paragraph_with(text, &[]).class("question"))
            .child((!choices.is_empty()).then(|| {
                p("hidden-visually").child(t!(
                    "{count} possible answers. Press the number of an answer to choose it.",
                    count = choices.len()
                ))
            }))
            .into(),
        BeatText::Answer { text, because, whys } => fragment()
            // In a level, the second row says it.
            .child((!level::is_right_answer(card)).then(|| verdict(card, text, names.session.names())))
            .child(because.as_ref().map(|because| names.paragraph_with(because, &[])))
            .child(outlined(card, names.session.names()))
            .child(
                Some(reasons(card, text, whys))
                    .filter(|why| !why.is_empty())
                    .map(|why| names.paragraph_with(&why, &[])),
            )
            .into(),
    }
}

/// The title above the first caption of an embedded scenario. Elsewhere, the header has it.
fn title<'a>(card: &'a LessonCard, after: &Destination) -> Option<&'a String> {
    Some(&card.lesson.title)
        .filter(|title| card.place == 0 && matches!(after, Destination::Beginning) && !title.is_empty())
}

/// Tells screen readers what `showing` lights besides the names in the caption.
fn highlighted(card: &LessonCard, names: &NodeNames) -> Option<Element> {
    let beat = card.lesson.script.beats.get(card.place)?;
    let targets = beat.shows().iter().copied().filter_map(target_of);
    let shown =
        targets.map(|target| crate::ui::words::target(&target, names)).collect::<Vec<_>>().join(signs().list);
    (!shown.is_empty())
        .then(|| p("hidden-visually").child(t!("Highlighted on the stage: {names}.", names = shown)))
}

/// Tells screen readers which groups of nodes have an outline.
fn outlined(card: &LessonCard, names: &NodeNames) -> Element {
    let sentence = |group: Group| {
        p("hidden-visually").child(t!(
            "Outlined on the stage: {nodes}, which are {count} of {all}.",
            nodes = all_of(names.each(group.nodes.iter())),
            count = group.nodes.len(),
            all = group.of
        ))
    };
    fragment().children(Group::all_in(&card.lesson.script.shows_at(card.place)).into_iter().map(sentence))
}

/// Why the right answer is right, and why the chosen one is wrong.
fn reasons(card: &LessonCard, right: &str, whys: &[String]) -> String {
    let right = card.choices().iter().position(|choice| choice == right);
    without_repeats([card.chosen, right].into_iter().flatten().filter_map(|place| whys.get(place)))
}

/// Whether the chosen answer is the result of the run.
fn verdict(card: &LessonCard, right: &str, names: &NodeNames) -> Html {
    let chosen = card.chosen.and_then(|place| card.choices().get(place));
    match chosen {
        Some(chosen) if chosen == right => p("came good")
            .child(Icon::Check.draw())
            .child(el("strong").child(t!("Correct: ")))
            .child(styled(right, names))
            .into(),
        Some(chosen) => p("came")
            .child(span("dim").child(t!("Your answer: {answer}.", answer = with_node_names(chosen, names))))
            .child(signs().space)
            .child(el("br"))
            .child(el("strong").child(t!("Correct answer: ")))
            .child(styled(right, names))
            .into(),
        None => p("came").child(el("strong").child(t!("Answer: "))).child(styled(right, names)).into(),
    }
}

fn over(
    card: &LessonCard,
    activity: &Activity,
    after: &Destination,
    has_task: bool,
    names: &NodeNames,
) -> Html {
    let lesson = &card.lesson;
    let last = match lesson.script.beats.last().map(|beat| &beat.says) {
        Some(BeatText::Caption { text, .. } | BeatText::Answer { because: Some(text), .. }) => Some(text),
        _ => None,
    };
    let end = match last {
        // In another page, the author's last sentence stays.
        Some(last) if matches!(after, Destination::Beginning) => p("caption-text").child(styled(last, names)),
        _ if lesson.script.beats.is_empty() => {
            p("caption-text").child(t!("This scenario has no captions. Press Play to run it."))
        }
        _ if lesson.script.is_level() => p("asks").child(t!("You have finished this level.")),
        // The chapter goes on, so this is no end for the reader.
        _ if introductions::has(activity) && after.is_stop() && !lesson.learned.is_empty() => fragment(),
        _ if introductions::has(activity) => p("asks").child(t!("This is the end of the story.")),
        _ if activity.is_scenario() => p("asks").child(t!("This is the end of the scenario.")),
        _ => p("asks").child(t!("You have finished this lesson.")),
    };
    fragment()
        .child(end)
        .child((!lesson.learned.is_empty()).then(|| {
            fragment().child(p("came").child(el("strong").child(t!("What you know now:")))).child(
                el("ul")
                    .class("learnt")
                    .children(lesson.learned.iter().map(|what| el("li").child(styled(what, names)))),
            )
        }))
        .child(
            (!has_task
                && !lesson.script.is_level()
                && !matches!(
                    after,
                    Destination::Beginning
                        | Destination::FreeRun
                        | Destination::HandIn
                        | Destination::Pins
                        | Destination::Work(_)
                ))
            .then(|| {
                p("aside")
                    .child(t!("Now try it yourself: crash a node, cut the network, and go back in time."))
            }),
        )
        .into()
}

/// The answers to choose from. After the run has shown the result, the correct one is marked.
fn choices(card: &LessonCard, hands: Option<&Hands>, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let choices = card.choices();
    if choices.is_empty() {
        return Html::default();
    }
    let right = match card.says() {
        Some(BeatText::Answer { text, .. }) => Some(text),
        _ => None,
    };
    let one = |(place, text): (usize, &String)| {
        let is_right = right.map(|right| right == text);
        // Beside the answer “2”, the key 2 would read as a second number.
        let key = if is_right.is_none() && !card.has_numbers() { card.key_of(place) } else { None };
        el("li")
            .child(
                button("choice")
                    .class_if("chosen", card.chosen == Some(place))
                    .class_if("right", is_right == Some(true))
                    .attr("data-choice", place.to_string())
                    .attr("aria-keyshortcuts", card.key_of(place).map(String::from))
                    .truth("aria-pressed", card.chosen == Some(place))
                    .attr("disabled", is_right.is_some() || card.moving)
                    .on_click(intend(on, Intent::Choose(place)))
                    .child(el("span").child(styled(text, names)))
                    .child((is_right == Some(true)).then(|| Icon::Check.draw()))
                    .child(key.map(|key| el("kbd").attr("aria-hidden", "true").child(key))),
            )
            .child(hands.map(|hands| hands.beside(card, place, on)))
    };
    let shown: Vec<String> = choices.iter().map(|choice| with_node_names(choice, names)).collect();
    el("ol")
        .class("choices")
        .class_if("short", are_short(&shown))
        .label(t!("Answers"))
        .children(choices.iter().enumerate().map(one))
        .into()
}
