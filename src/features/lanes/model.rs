//! Decides what the lanes show, and how much room they get.

use std::ops::Range;

use recraft_history::MarkKind;
use recraft_i18n::t;
use recraft_scene::kin::hue_of_first;
use recraft_scene::lanes::{Axis, Bar, Detail, Fill, Lane, Picture, Row, Sign, Source, Space, Window};
use recraft_session::Session;
use recraft_session::aids::MapChoice;
use recraft_sim::order::Order as _;

use super::map;
use crate::features::timeline::frame;
use crate::log_session::{EVENT_US, LogSession};
use crate::page::Page;

/// How many phases of a cluster are laid out on each side of the window. They are wider than any screen.
const PHASES_AROUND: usize = 60;
/// The least time that the axis keeps free for a run that still grows.
const ROOM_US: u64 = 400_000;
/// The height of the row of steps above the diagram.
const ABOVE_DIAGRAM_PX: f32 = 30.0;

pub fn space(page: &Page, width: f32) -> Space {
    let has_touch = page.device.has_touch();
    let is_beside_column = page.shows_column() && !page.device.is_narrow();
    let (height, lane_px) = if page.lanes_detail() != Detail::Steps {
        (frame::height_px(page), Some(if has_touch { 17.0 } else { 15.0 }))
    } else if page.level().is_some() {
        (ABOVE_DIAGRAM_PX, None)
    } else if page.embedded.is_some() && !has_touch {
        (38.0, None)
    } else {
        (44.0, None)
    };
    Space { width, height, lane_px, is_beside_column, fits_whole_time: false }
}

pub fn of_run(session: &Session, detail: Detail, space: Space, window: Window) -> Picture {
    let now = session.lanes().now();
    let before = if detail == Detail::Steps { None } else { session.lanes_before() };
    let end_us = end_of_axis(session, &now);
    let mut time = 0..end_us;
    if !space.fits_whole_time {
        for source in before.iter().chain([&now]) {
            let around = source.tracks.time_around(window.at_us.min(end_us), PHASES_AROUND);
            time = time.start.max(around.start)..time.end.min(around.end);
        }
    }

    let mut rows = rows_of_now(session, detail, &time);
    // The axis makes room for the map of a request. Under a selected fault it must not move, because a drag may follow.
    if matches!(session.aids().map_choice(), Some(MapChoice::Request(..))) {
        map::add_regions(rows.iter_mut(), session, &time);
    }
    if let Some(before) = before {
        let is_unfolded = session.lanes().compared_branch().is_some();
        let mut earlier = rows_of(session, &before, if is_unfolded { detail } else { Detail::Steps }, &time);
        if !is_unfolded && !session.sees_only_own_node() {
            earlier.push(before.row_of_downtime(&time));
        }
        earlier.retain(|row| !is_unused(row));
        for row in &mut earlier {
            row.is_before = true;
        }
        name_run(
            &mut earlier,
            &format!("{} {}", t!(in "run": "Before"), if is_unfolded { '▾' } else { '▸' }),
        );
        name_run(&mut rows, t!(in "run": "Now"));
        earlier.append(&mut rows);
        rows = earlier;
    }
    Picture::new(rows, &time, space, window)
}

/// The rows of the present run, with those for the notes and the map.
pub fn rows_of_now(session: &Session, detail: Detail, time: &Range<u64>) -> Vec<Row> {
    let mut rows = rows_of(session, &session.lanes().now(), detail, time);
    if detail != Detail::Steps && session.has_pins() {
        if !session.notes().is_empty() {
            let below_downtime =
                rows.iter().position(|row| row.lane == Lane::Downtime).map_or(0, |index| index + 1);
            rows.insert(below_downtime, Row::of_notes(session.notes(), time));
        }
        map::add_missing_lanes(&mut rows, session);
    }
    rows
}

fn rows_of(session: &Session, source: &Source, detail: Detail, time: &Range<u64>) -> Vec<Row> {
    if session.sees_only_own_node() {
        return vec![Row::new(Lane::Steps, String::new())];
    }
    let mut rows = source.rows(detail, time);
    if !session.has_pins() {
        rows.retain(|row| row.lane != Lane::Settings);
    }
    if let Some(settings) = rows.iter_mut().find(|row| is_unused(row)) {
        let labels = vec![
            t!("Click here to play the same run with another setting").into(),
            t!("Try another setting").into(),
        ];
        settings.bars.push(Bar {
            from_us: time.start,
            until_us: time.end,
            fill: Fill::Hint,
            labels,
            ..Bar::default()
        });
    }
    rows
}

/// Whether a lane is only there so that the user can add a pin.
pub fn is_unused(row: &Row) -> bool {
    row.lane == Lane::Settings && row.pins.is_empty()
}

/// Lanes that are folded into clusters have no row of steps, so they get an empty one for the name.
fn name_run(rows: &mut Vec<Row>, name: &str) {
    let Some(first) = rows.first_mut() else { return };
    if first.lane == Lane::Steps {
        first.name = name.into();
    } else {
        let heading = Row { is_before: first.is_before, ..Row::new(Lane::Steps, name.into()) };
        rows.insert(0, heading);
    }
}

/// While a run grows, the time after its last step doubles now and then. So the axis rarely moves.
fn end_of_axis(session: &Session, now: &Source) -> u64 {
    let is_scripted =
        session.lesson().is_some_and(|card| !card.left && now.end_us <= card.lesson.script.end.at_us);
    let mut end_us = now.end_us;
    if now.end_us <= now.played_us && !is_scripted {
        let last_step_us = now.tracks.time_around(now.end_us + 1, 1).start;
        end_us = last_step_us + ((now.end_us - last_step_us) / ROOM_US + 1).next_power_of_two() * ROOM_US;
    }
    let last_pin_us =
        now.pins.last().map(|last| last.pin.at_us).max(session.notes().last().map(|last| last.at_us));
    end_us.max(last_pin_us.map_or(0, |us| us + ROOM_US))
}

/// A log has one slim row with its leaders. Its axis counts events, because its times can be missing.
pub fn of_log(shown: &LogSession, space: Space) -> Picture {
    let log = &shown.log;
    let at_us = |event: usize| event as u64 * EVENT_US;
    let mut row = Row { levels: log.trace.clusters().len().max(1), ..Row::new(Lane::Steps, String::new()) };
    for stretch in log.stretches() {
        let mut bar = Bar {
            from_us: at_us(stretch.from),
            until_us: at_us(stretch.until),
            level: stretch.cluster,
            hue: Some(hue_of_first(stretch.cluster)),
            ..Bar::default()
        };
        if let Some(leader) = stretch.leader {
            let leader = log.trace.name(leader);
            bar.fill = Fill::LedStep;
            bar.labels = vec![t!("{leader} leads", leader), leader.into()];
        }
        row.bars.push(bar);
    }
    let mut violations: Vec<u64> = log
        .marks()
        .iter()
        .filter(|(kind, _)| *kind == MarkKind::Violation)
        .map(|&(_, event)| at_us(event))
        .collect();
    violations.order_by(Ord::cmp);
    row.signs = violations.into_iter().map(|us| (us, Sign::Violation)).collect();
    let time = 0..shown.end_us().max(EVENT_US);
    let mut picture = Picture::new(vec![row], &time, space, Window::default());
    picture.axis = Axis::linear(&time, &picture.plot());
    picture
}
