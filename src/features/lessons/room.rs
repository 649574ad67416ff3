//! What the steps of a lesson put into the card. The highest one decides its height: see [`rows`](crate::ui::rows).

use recraft_i18n::wide::columns;
use recraft_i18n::{NodeNames, t};
use recraft_lesson::{BeatText, Script, read_links, with_node_names};
use recraft_scenario::moves::Challenge;
use recraft_session::{Challenges, LessonCard, buttons_max};

use super::onward::linked_line;
use crate::page::library::scenario;
use crate::ui::rows::Room;

/// The steps of the lesson and of its side roads. `has_links` says whether the card shows the links of its captions.
pub fn steps(card: &LessonCard, has_links: bool, names: &NodeNames) -> Vec<Room> {
    let (lesson, challenges) = match &card.fork {
        Some(fork) => (&fork.lesson, &fork.challenges),
        None => (&card.lesson, &card.challenges),
    };
    let mut rooms = of_script(&lesson.script, challenges, has_links);
    for (name, _) in lesson.script.beats.iter().filter_map(|beat| beat.side_road()) {
        if let Some(side) = scenario(name) {
            rooms.extend(of_script(&side.lesson().script, &Challenges::default(), false));
        }
    }
    if !names.is_empty() {
        for Room { words, aside, choices, lines, .. } in &mut rooms {
            for text in [words, aside].into_iter().chain(choices).chain(lines) {
                *text = with_node_names(text, names);
            }
        }
    }
    rooms
}

fn of_script(script: &Script, challenges: &Challenges, has_links: bool) -> Vec<Room> {
    let mut rooms = Vec::new();
    let mut is_turn = false;
    for (place, beat) in script.beats.iter().enumerate() {
        match &beat.says {
            BeatText::Caption { text, see, your_move, .. } => {
                let links = if has_links {
                    see.len() - usize::from(beat.side_road().is_some())
                } else {
                    see.iter().filter_map(linked_line).count()
                };
                let mut room = Room { words: text.clone(), ..Room::default() };
                room.lines = vec![String::new(); links + usize::from(your_move.is_some())];
                if let Some(challenge) = challenges.at(place) {
                    rooms.extend(of_challenge(challenge, &room));
                }
                rooms.push(room);
            }
            BeatText::Question { text, choices, you, .. } => {
                is_turn = you.is_some();
                // The question of a turn has a line of its own.
                let words = if is_turn { format!("{text}\n\u{a0}") } else { text.clone() };
                rooms.push(Room { words, is_small: is_turn, choices: choices.clone(), ..Room::default() });
            }
            BeatText::Answer { because, .. } if is_turn => {
                let words = because.clone().unwrap_or_default();
                rooms.push(Room { words, is_small: true, lines: vec![String::new()], ..Room::default() });
            }
            BeatText::Answer { text, because, whys } => {
                let verdict = format!(
                    "{}\n{}{text}",
                    t!("Your answer: {answer}.", answer = text),
                    t!("Correct answer: ")
                );
                let paragraphs = [Some(&verdict), because.as_ref(), longest(whys)];
                let words =
                    paragraphs.into_iter().flatten().map(String::as_str).collect::<Vec<_>>().join("\n");
                rooms.push(Room { words, is_small: true, ..Room::default() });
            }
        }
    }
    rooms
}

/// A lost attempt with the longest hint and the longest result, and a win.
fn of_challenge(challenge: &Challenge, caption: &Room) -> Vec<Room> {
    let task = challenge.task();
    let shown = |text: Option<&String>| text.map_or_default(|text| read_links(text).0);
    let goal = shown(longest(task.goals.iter().map(|goal| &goal.text)));
    let hint = longest(&task.hints).map(|hint| format!("{}{}", t!("Hint: "), shown(Some(hint))));
    let otherwise = task.goals.iter().filter_map(|goal| goal.otherwise.as_ref());
    let mut lost = caption.clone();
    lost.aside = longest(hint.iter().chain([&goal])).cloned().unwrap_or_default();
    lost.lines[0] = shown(longest(otherwise.chain(task.never.iter().map(|never| &never.text))));
    lost.buttons = buttons_max(task, challenge.solution().unwrap_or_default(), challenge.world());
    let won = challenge.learned().map(|learned| Room {
        words: read_links(learned).0,
        aside: goal,
        ..caption.clone()
    });
    won.into_iter().chain([lost]).collect()
}

fn longest<'a>(texts: impl IntoIterator<Item = &'a String>) -> Option<&'a String> {
    texts.into_iter().max_by_key(|text| columns(text))
}
