//! The fault map: its regions in the lanes, and its part of a pin's card.

use std::ops::Range;

use recraft_explain::words::lists::duration;
use recraft_history::edit::{Edit, Pin, PinId};
use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{t, tn};
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::{Bar, Detail, Fill, Lane, PinKey, PinState, Row, Shade, Sign, Window};
use recraft_scene::palette::{Ink, rgb};
use recraft_search::fault_map::{Fault, FaultMap, Outcome, Region};
use recraft_session::aids::{FaultKind, MapChoice, can_be_mapped, has_map, second_fault};
use recraft_session::{PinAction, Session};

use super::map_summary::summary;
use super::{Lanes, go_to};
use crate::features::why::{WHY, request_name, second_fault_button};
use crate::msg::{LaneItem, LanesMsg, Msg, Tab};
use crate::page::Page;
use crate::ui::element::{Element, SLOT, button, div, el, fragment, p, section, span};
use crate::ui::press::press;
use crate::ui::words::milliseconds;

pub(super) const MAP: &str = "map-question";

/// A map or a shortened run begins at this share of the width.
pub(super) const START_SHARE: f32 = 0.03;

impl Lanes {
    pub(super) fn show_map(&mut self, request: PinId, kind: Option<FaultKind>, page: &mut Page) {
        if self.map_kind.is_some() != kind.is_some() {
            page.places.focus(if kind.is_some() { MAP } else { WHY });
        }
        self.show(Detail::Nodes, page);
        self.select(Some(LaneItem::Pin(request)), page);
        self.map_kind = kind;
        self.dropped = None;
        if let Some(named) = page.session.lanes().pin(request) {
            self.window = Window { at_us: named.pin.at_us, share: START_SHARE };
            self.scrolled_at_us = Some(page.session.world().now_us());
        }
    }

    /// Goes to a place in the map of a request. The lanes do not scroll, so the map stays in view.
    pub(super) fn aim(&mut self, node: Option<NodeId>, us: u64, page: &mut Page) {
        page.session.pause();
        go_to(us, page);
        self.aimed_at = node;
        self.scrolled_at_us = Some(page.session.world().now_us());
        page.places.focus(MAP);
    }

    /// A held fault comes first, and then the open card.
    pub(super) fn map_choice(&self, session: &Session) -> Option<MapChoice> {
        let selected = match self.selected {
            Some(LaneItem::Pin(id)) => {
                session.lanes().of_run().pins.iter().find(|named| named.pin.id == id).map(|named| &named.pin)
            }
            _ => None,
        };
        let request = match selected {
            Some(pin) if can_be_mapped(pin) => Some(pin.id),
            _ => None,
        };
        if let Some((PinKey::Command(pin), _)) = self.dragged_pin()
            && session.pins().trial().is_some()
        {
            // While any other pin is held, the lanes show a run for which the map does not hold.
            return if has_map(&session.lanes().pin(pin)?.pin) {
                Some(MapChoice::Fault { pin, request })
            } else {
                None
            };
        }
        if has_map(selected?) {
            return Some(MapChoice::Fault { pin: selected?.id, request: None });
        }
        Some(MapChoice::Request(request?, self.map_kind?))
    }
}

/// Puts the regions on the rows of the present run. A partition or a cut link has them on the lane of its pin.
pub(super) fn add_regions<'a>(rows: impl Iterator<Item = &'a mut Row>, session: &Session, time: &Range<u64>) {
    let Some(map) = session.aids().fault_map() else { return };
    for row in rows.filter(|row| !row.is_before) {
        for mark in &mut row.pins {
            if matches!(mark.id, PinKey::Command(id) if session.aids().left_out_of_map().contains(&id)) {
                mark.state = PinState::Off;
            }
        }
        let is_here = |fault: &Fault| match (fault.node(), session.aids().map_choice()) {
            (Some(node), _) => row.lane == Lane::Node(node),
            (None, Some(MapChoice::Fault { pin, .. })) => {
                row.pins.iter().any(|mark| mark.id == PinKey::Command(pin))
            }
            (None, _) => false,
        };
        let Some((_, regions)) = map.rows.iter().find(|(fault, _)| is_here(fault)) else { continue };
        let bar = |region: &Region| {
            let short_name = look(region.outcome).short_name;
            let mut labels = vec![region_words(region, map)];
            match added(region, map) {
                Some(time) => {
                    let time = format!("+{time}");
                    let downtime = t!("downtime {time}", time);
                    labels.extend([format!("{short_name} · {downtime}"), downtime, time]);
                }
                None => labels.push(short_name.into()),
            }
            Bar {
                from_us: region.time.start.max(time.start),
                until_us: region.time.end.min(time.end),
                level: row.levels - 1,
                fill: Fill::Region(shade_of(region, map)),
                labels,
                ..Bar::default()
            }
        };
        row.regions = regions.iter().map(bar).filter(|bar| bar.from_us < bar.until_us).collect();
        // The colours of the clusters would look like outcomes.
        row.bars.retain(|bar| bar.fill != Fill::Member);
        row.bars.iter_mut().for_each(|bar| bar.hue = None);
        row.signs.retain(|(_, sign)| *sign == Sign::Violation);
    }
}

/// Lanes that are folded into clusters get a lane for each node of the map.
pub(super) fn add_missing_lanes(rows: &mut Vec<Row>, session: &Session) {
    let nodes = session
        .aids()
        .fault_map()
        .into_iter()
        .flat_map(|map| &map.rows)
        .filter_map(|(fault, _)| fault.node());
    let missing: Vec<NodeId> =
        nodes.filter(|node| rows.iter().all(|row| row.lane != Lane::Node(*node))).collect();
    // A selected fault must stay under the pointer.
    let index =
        if matches!(session.aids().map_choice(), Some(MapChoice::Request(..))) { 0 } else { rows.len() };
    rows.splice(
        index..index,
        missing.into_iter().map(|node| Row::new(Lane::Node(node), session.names().of(node))),
    );
}

struct Look {
    /// `None` if the shade shows the downtime.
    shade: Option<Shade>,
    name: &'static str,
    short_name: &'static str,
}

/// A request that completes has the shade of its added downtime.
fn shade_of(region: &Region, map: &FaultMap) -> Shade {
    look(region.outcome).shade.unwrap_or_else(|| match region.added_downtime_us {
        Some(us) => Shade::Delay((us / map.grade_us) as u8),
        None => Shade::Delay(0),
    })
}

/// The added downtime, if it is more than a matter of chance.
fn added(region: &Region, map: &FaultMap) -> Option<String> {
    let us = region.added_downtime_us?;
    if us >= map.grade_us { Some(duration(us)) } else { None }
}

/// The outcome of a region, with its downtime.
fn region_words(region: &Region, map: &FaultMap) -> String {
    let outcome = look(region.outcome).name;
    match added(region, map) {
        Some(time) => t!("{outcome}; up to {time} more downtime", outcome, time),
        None => outcome.into(),
    }
}

pub(super) fn outcome_words(outcome: Outcome) -> &'static str {
    look(outcome).name
}

fn look(outcome: Outcome) -> Look {
    let timed = |name, short_name| Look { shade: None, name, short_name };
    let (shade, name, short_name) = match outcome {
        Outcome::Completed => return timed(t!(in "outcome": "completed"), t!(in "outcome": "completed")),
        Outcome::Election => {
            return timed(t!("completed, but a leader is replaced"), t!(in "outcome": "election"));
        }
        Outcome::NewLeader => return timed(t!("a new leader completes it"), t!(in "outcome": "new leader")),
        Outcome::Retried => return timed(t!("written after a retry"), t!(in "outcome": "retry")),
        Outcome::Dropped => {
            (Shade::Yellow, t!("dropped: the cluster continues without it"), t!(in "outcome": "dropped"))
        }
        Outcome::Aborted => (Shade::Yellow, t!(in "outcome": "aborted"), t!(in "outcome": "aborted")),
        Outcome::Unanswered => {
            (Shade::Purple, t!("no answer: it may still take effect"), t!(in "outcome": "no answer"))
        }
        Outcome::ClientCutOff => {
            (Shade::Purple, t!("no answer: the client is cut off from the leader"), t!("client cut off"))
        }
        Outcome::SomeKeysStop => (Shade::Lilac, t!("some keys cannot be written"), t!("some keys stop")),
        Outcome::AllKeysStop => (Shade::Purple, t!("no key can be written"), t!("all keys stop")),
        Outcome::Lost => (Shade::Red, t!("confirmed, and then lost"), t!(in "outcome": "lost")),
        Outcome::Unsafe => (Shade::Red, t!("a safety check fails"), t!(in "outcome": "unsafe")),
        Outcome::Undecided => {
            (Shade::Blank, t!("undecided: the run does not settle"), t!(in "outcome": "undecided"))
        }
    };
    Look { shade: Some(shade), name, short_name }
}

fn words_at(node: Option<NodeId>, at_us: u64, session: &Session) -> Option<String> {
    let map = session.aids().fault_map()?;
    let (_, regions) = map.rows.iter().find(|(fault, _)| fault.node() == node)?;
    Some(region_words(regions.iter().find(|region| region.time.contains(&at_us))?, map))
}

/// What the map says about the place of a fault.
pub(super) fn outcome_at(pin: &Pin, session: &Session) -> Option<String> {
    let outcome = words_at(pin.node(), pin.at_us, session)?;
    Some(t!(
        "For {request}, with this seed and no later commands: {outcome}.",
        request = request_name(session.aids().mapped_request(session.lanes())?),
        outcome
    ))
}

/// The part of a pin's card that explains the map. `None` if this pin shows no map.
pub(super) fn card_part(pin: &Pin, aimed_at: Option<NodeId>, page: &Page) -> Option<Element> {
    let session = &page.session;
    let choice = session.aids().map_choice()?;
    let frame = section("why-part")
        .id("fault-map")
        .label(t!("Where can this fail?"))
        .truth("aria-busy", session.aids().is_mapping());
    let Some(request) = session.aids().mapped_request(session.lanes()) else {
        return Some(frame.child(
            p("dim small").child(t!(
                "Add a write, a split or a merge. Then the lanes show what this fault does to it."
            )),
        ));
    };
    let name = request_name(request);
    let at = duration(request.at_us);
    let down = match second_fault(request, session.lanes()) {
        Some((node, Edit::Switch { on: false, .. })) => Some(session.names().of(node)),
        _ => None,
    };
    let question = match choice {
        MapChoice::Request(_, FaultKind::Crash) if let Some(node) = &down => {
            t!("{node} is down. What becomes of {request} if another node crashes?", node, request = name)
        }
        MapChoice::Request(_, FaultKind::CutOff) if let Some(node) = &down => {
            t!("{node} is down. What becomes of {request} if another node is cut off?", node, request = name)
        }
        MapChoice::Request(_, FaultKind::Crash) => {
            t!("What becomes of {request} if a node crashes?", request = name)
        }
        MapChoice::Request(_, FaultKind::CutOff) => {
            t!("What becomes of {request} if a node is cut off?", request = name)
        }
        MapChoice::Fault { .. } => {
            t!("What becomes of {request} at {at} if you move this fault?", request = name, at)
        }
    };
    let result = match session.aids().fault_map() {
        None => p("dim").child(t!("Replaying the run…")),
        Some(map) if map.runs == 0 => {
            p("dim").child(t!("There is no map, because the request or the fault does not work here."))
        }
        Some(map) => fragment()
            .child(summary(map, choice, name, page))
            .child(left_out(session))
            .child(legend(map, page))
            .child(limits(map, page))
            .child(list(map, choice, page)),
    };
    let question = el("h3").class("question").id(MAP).attr("tabindex", "-1").child(question);
    Some(
        frame
            .child(question)
            .child(aimed_at.and_then(|node| offer_at_cursor(node, page)))
            .child(choices(choice, request, pin, page))
            .child(result),
    )
}

/// The action that closes the map of a request.
pub(super) fn hide_button(page: &Page) -> Option<Element> {
    let MapChoice::Request(request, _) = page.session.aids().map_choice()? else { return None };
    let hide = Msg::Lanes(LanesMsg::Map(request, None));
    Some(button("button").id("map-hide").on_click(press(&page.on, hide)).child(t!("Hide the map")))
}

/// Says what the map has for this node at the cursor, and offers to add that fault to the run.
fn offer_at_cursor(node: NodeId, page: &Page) -> Option<Element> {
    let session = &page.session;
    let at_us = session.world().now_us();
    let outcome = words_at(Some(node), at_us, session)?;
    let add = button("button primary")
        .id("map-add")
        .on_click(press(&page.on, Msg::Lanes(LanesMsg::Edit(PinAction::TryFault(node)))))
        .child(t!("Try this fault"));
    let sentence = t!(
        "{node} at {at} ms: {outcome}.",
        node = session.names().of(node),
        at = milliseconds(at_us),
        outcome
    );
    Some(
        div("row")
            .child(span("grow").id("map-place").role("status").child(sentence))
            .child(add)
            .child(side_effect(at_us, session).map(|effect| p("dim small").child(effect))),
    )
}

/// Says how many pins a fault at this time switches off, so that the run ends as the map says. `None` if there are none.
pub(super) fn side_effect(at_us: u64, session: &Session) -> Option<String> {
    let replaced = session
        .aids()
        .replaced_by_fault(at_us, session.lanes())
        .into_iter()
        .filter_map(|id| session.lanes().pin(id));
    let count = replaced.filter(|named| !named.is_hidden).count();
    if count == 0 {
        return None;
    }
    Some(tn!(
        count,
        "This switches {count} other pin off. Undo takes it back.",
        "This switches {count} other pins off. Undo takes it back."
    ))
}

fn choices(choice: MapChoice, request: &Pin, selected: &Pin, page: &Page) -> Element {
    let show = |id, kind| {
        button("button").id(id).on_click(press(&page.on, Msg::Lanes(LanesMsg::Map(request.id, kind))))
    };
    let MapChoice::Request(_, chosen) = choice else {
        let is_victim = second_fault(request, page.session.lanes()).map(|(node, _)| node) == selected.node();
        return div("row").child(if is_victim { None } else { second_fault_button(request, None, page) });
    };
    let option = |id, kind| show(id, Some(kind)).truth("aria-pressed", kind == chosen);
    div("row")
        .child(option("map-crash", FaultKind::Crash).child(t!("Crash")))
        .child(option("map-cut", FaultKind::CutOff).child(t!("Cut off")))
        .child(second_fault_button(request, None, page))
}

/// Says that the map of a request is without the faults that follow it.
fn left_out(session: &Session) -> Option<Element> {
    let mut pins = session.aids().left_out_of_map().iter().filter_map(|&id| session.lanes().pin(id));
    let first = pins.find(|named| !named.is_hidden)?;
    let text = t!("This map leaves out “{command}”, and any later fault or load.", command = first.title);
    Some(p("small").id("map-other").child(text))
}

fn legend(map: &FaultMap, page: &Page) -> Element {
    let regions = map.rows.iter().flat_map(|(_, regions)| regions);
    let key_of =
        |region: &Region| (shade_of(region, map), look(region.outcome).shade.map(|_| region.outcome));
    let keys: SmallSet<(Shade, Option<Outcome>)> = regions.map(key_of).collect();
    el("ul").class("map-legend").id("map-legend").children(keys.iter().map(|&(shade, outcome)| {
        let grade = if let Shade::Delay(grade) = shade { u64::from(grade) } else { 0 };
        let [from, until] = [grade, grade + 1].map(|grade| duration(grade * map.grade_us));
        let name = match outcome {
            Some(outcome) => look(outcome).name.into(),
            None if grade == 0 => t!("less than {until} more downtime", until),
            None => t!("{from} to {until} more downtime", from, until),
        };
        let colour = rgb(Ink::Region(shade), page.device.palette()).hex();
        el("li").child(span("shade").style(format!("background:{colour}"))).child(name)
    }))
}

fn limits(map: &FaultMap, page: &Page) -> Element {
    let mut sentences = vec![
        t!("This holds for this seed, without repairs. Commands after the fault are left out.").to_owned(),
    ];
    if map.has_old_violation {
        sentences.push(
            t!("A check has already failed before the request. The map can miss further violations.").into(),
        );
    }
    if matches!(page.session.aids().map_choice(), Some(MapChoice::Fault { .. })) {
        sentences.push(t!("After the request has ended, the map shows the effect on the clusters.").into());
    }
    if map.stops_load {
        sentences.push(t!("The load stops where the map begins.").into());
    }
    if (2..page.session.lanes().now().tracks.nodes().len()).contains(&map.rows.len()) {
        sentences.push(t!("The map has only {count} of the nodes.", count = map.rows.len()));
    }
    let explore = button("link")
        .id("map-explore")
        .on_click(press(&page.on, Msg::Show(Tab::Explore)))
        .child(t!("Explore"));
    let advice = t!("One fault cannot show that a run is safe. {explore} tries many.", explore = SLOT);
    p("dim small").child(paragraph(&sentences)).child(" ").around(&advice, explore)
}

/// The map in words. Each region leads to its beginning, and a selected fault moves there.
fn list(map: &FaultMap, choice: MapChoice, page: &Page) -> Element {
    let regions =
        map.rows.iter().flat_map(|(fault, regions)| regions.iter().map(|region| (fault.node(), region)));
    let items = regions.enumerate().map(|(index, (node, region))| {
        let at_us = region.time.start;
        let msg = match choice {
            // The fault must come after a command that begins the region.
            MapChoice::Fault { pin, .. } => Msg::Lanes(LanesMsg::Edit(PinAction::Adjust {
                pin,
                at_us: (at_us + 1).min(region.time.end - 1),
                node,
            })),
            MapChoice::Request(..) => Msg::Lanes(LanesMsg::Aim(node, at_us)),
        };
        let text = t!(
            "{from} to {until} ms: {outcome}",
            from = milliseconds(at_us),
            until = milliseconds(region.time.end),
            outcome = region_words(region, map)
        );
        let name = node.map(|node| el("b").child(page.session.names().of(node)));
        el("li").child(
            button("why-line")
                .id(format!("region-{index}"))
                .on_click(press(&page.on, msg))
                .child(name)
                .child(" ")
                .child(span("grow").child(text)),
        )
    });
    el("details")
        .child(el("summary").id("map-list").child(t!("The map as a list")))
        .child(el("ul").children(items))
}
