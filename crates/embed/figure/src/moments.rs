//! The moments of a run that are important enough for a picture.

use recraft_explain::words::{Importance, sentence};
use recraft_history::Moment;
use recraft_lesson::{BeatText, Cue, Lesson, Shown, with_node_names};
use recraft_scenario::Report;
use recraft_scenario::player::Telling;
use recraft_scene::staging::Staging;
use recraft_sim::world::World;

use crate::lesson_of;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caption {
    /// Later commands at the same time are not visible yet.
    pub(crate) at: Moment,
    pub(crate) text: String,
    pub(crate) staging: Staging,
}

/// Events with a smaller distance than this are shown as one moment, in microseconds.
const SAME_US: u64 = 4_000;

/// The moment that a time means. At the time of a caption or a question, this is the state at the first one, without the
/// commands that follow it at the same time.
#[must_use]
pub fn moment_at(report: &Report, at_us: u64) -> Moment {
    let mut shown =
        report.told.iter().filter(|told| matches!(told.what, Telling::Said { .. } | Telling::Asked(_)));
    shown.find(|told| told.at.at_us == at_us).map_or(Moment::after(at_us), |told| told.at)
}

/// The moment that a time means, or the end of the run without a time.
#[must_use]
pub fn moment_or_end(report: &Report, at_us: Option<u64>) -> Moment {
    at_us.map_or(Moment::after(report.world.now_us()), |at_us| moment_at(report, at_us))
}

/// The captions of a scenario between two moments. If there are none, the important events become captions.
pub(crate) fn captions(report: &Report, from_us: u64, to_us: u64) -> Vec<Caption> {
    let lesson = lesson_of(report);
    let script = &lesson.script;
    let mut said = Vec::new();
    for (place, (beat, cue)) in script.beats.iter().zip(script.cues()).enumerate() {
        // The caption of a flashback is about another state than that of the run.
        if let BeatText::Caption { text, .. } = &beat.says
            && beat.flashback().is_none()
            && (from_us..=to_us).contains(&beat.at.at_us)
        {
            said.push(Caption {
                at: beat.at,
                text: with_node_names(text, &report.run.setup.names),
                staging: Staging::of_beat(&lesson, place, cue),
            });
        }
    }
    if said.is_empty() { events(report, &lesson, from_us, to_us) } else { said }
}

/// The important events, with the sentences that the page shows for them.
fn events(report: &Report, lesson: &Lesson, from_us: u64, to_us: u64) -> Vec<Caption> {
    let mut world = World::new(report.run.setup.clone());
    let mut done = report.run.play_on(&mut world, 0, from_us);
    let mut captions: Vec<Caption> = Vec::new();
    while world.now_us() < to_us {
        let seen = world.last_seq();
        let next_us = world.next_event_us().unwrap_or(to_us).clamp(world.now_us() + 1, to_us);
        done = report.run.play_on(&mut world, done, next_us);
        for event in world.events_since(seen) {
            let said = sentence(event, world.names());
            if said.importance == Importance::Major
                && captions.last().is_none_or(|last| last.at.at_us + SAME_US < event.at_us)
            {
                let named = said.nodes.first().map(|&node| Shown::Node(node)).into_iter().collect();
                captions.push(Caption {
                    at: Moment::after(event.at_us),
                    text: said.text,
                    staging: Staging {
                        cue: Cue { named, ..Cue::default() },
                        has_text: true,
                        ..Staging::of_lesson(lesson)
                    },
                });
            }
        }
    }
    captions
}

/// This many moments with the same distance, from the first time to the last.
#[must_use]
pub fn evenly(from_us: u64, to_us: u64, moments: u32) -> Vec<u64> {
    let steps = u64::from(moments.max(2) - 1);
    (0..=steps).map(|nth| from_us + (to_us - from_us) * nth / steps).collect()
}

/// The moments of the captions. If there are none, only the end.
#[must_use]
pub fn captioned(report: &Report, from_us: u64, to_us: u64) -> Vec<u64> {
    let mut moments: Vec<u64> =
        captions(report, from_us, to_us).into_iter().map(|caption| caption.at.at_us).collect();
    moments.dedup();
    if moments.is_empty() { vec![to_us] } else { moments }
}
