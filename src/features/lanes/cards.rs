//! The cards of a pin, a lane and a step. They can do everything that a drag does, for keyboards and small screens.

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::account::caution;
use recraft_explain::why::Question;
use recraft_explain::words::lists::{duration, sentence};
use recraft_history::edit::{Edit, EditError, Pin};
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::{Bar, Fill, Lane, NamedPin};
use recraft_session::acts::{Act, client};
use recraft_session::aids::{Subject, has_map};
use recraft_session::pins::words::{edit_error, why_idle};
use recraft_session::{Action, PinAction, Selection, Session};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::steps::{Phase, Reconfiguration};
use yew::prelude::*;

use super::{Lanes, downtime, map, notes};
use crate::browser::value_of;
use crate::features::inspector::view::parts::action_row;
use crate::features::other_settings::{Alternative, other_settings};
use crate::features::why::{crown_section, map_offer, variants, why};
use crate::msg::{Column, ColumnTab, LaneItem, LanesMsg, Msg, Tab};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, act_button, acting, icon_button, press, send, unless};
use crate::ui::typed_time;
use crate::ui::words::milliseconds;

pub const CARD: &str = "lane-card";

pub fn card(lanes: &Lanes, page: &Page) -> Option<Element> {
    Some(match lanes.selected.as_ref()? {
        LaneItem::Pin(id) => of_pin(page.session.lanes().pin(*id)?, lanes, page),
        LaneItem::Note(id) => notes::card(page.session.note(*id)?, &lanes.picture, page),
        LaneItem::Step(step) => of_step(present_step(lanes, &page.session).unwrap_or(step), page),
        LaneItem::Downtime(_) => downtime::card(page),
        LaneItem::Lane(Lane::Downtime) => downtime::list(page),
        LaneItem::Lane(Lane::Settings) => of_settings(page),
        LaneItem::Lane(lane) => {
            let (row, _) = lanes.picture.rows.iter().find(|(row, _)| row.lane == *lane)?;
            let at = t!("at {at} ms", at = milliseconds(page.session.world().now_us()));
            let crown = if let Lane::Node(node) = lane { crown_section(*node, page) } else { None };
            frame(&row.name, at, page)
                .child(between_steps(page.session.world().now_us(), &page.session))
                .child(additions(*lane, page))
                .child(crown)
        }
    })
}

pub(super) fn frame(title: &str, detail: String, page: &Page) -> Element {
    let close = icon_button(Icon::Close, t!("Close"), t!("Close (Esc)"))
        .id("lane-card-close")
        .on_click(press(&page.on, Msg::Lanes(LanesMsg::Close)));
    let heading = el("h2").child(title.to_owned()).child(" ").child(span("dim").child(detail));
    section("lane-card")
        .id(CARD)
        .attr("tabindex", "-1")
        .label(title.to_owned())
        .child(el("header").child(heading).child(close))
}

fn of_pin(NamedPin { pin, label, title, .. }: &NamedPin, lanes: &Lanes, page: &Page) -> Element {
    let on = &page.on;
    let names = page.session.names();
    let tied = if pin.can_move() { None } else { Some(edit_error(EditError::TiedToMessage)) };
    let nudge = |id, name: &'static str, later| {
        let action = Action::Pin(PinAction::Nudge { pin: pin.id, later });
        unless(button("button").id(id).child(name), tied.as_deref(), action, on)
    };
    let switch = button("button")
        .id("pin-switch")
        .on_click(act(on, Action::Pin(PinAction::Edit(Edit::Switch { pin: pin.id, on: !pin.is_on }))))
        .child(if pin.is_on { t!("Switch off") } else { t!("Switch on") });
    let removal = Msg::Lanes(LanesMsg::Edit(PinAction::Remove(pin.id)));
    let remove = if pin.works() {
        None
    } else {
        Some(button("button").id("pin-remove").on_click(press(on, removal)).child(t!("Remove")))
    };
    let is_cut = matches!(pin.command, Command::CutLink { .. });
    let is_recovery = matches!(pin.command, Command::ForceMembers { .. })
        && page
            .session
            .lanes()
            .now()
            .pins
            .iter()
            .any(|other| other.is_hidden && other.pin.at_us == pin.at_us);
    let has_repair = page.session.lanes().now().pins.iter().any(|other| other.pin.fault() == Some(pin.id));
    let place = pin.can_move().then(|| {
        div("row").child(time_field(pin, page)).child(pin.node().map(|node| node_menu(pin, node, page)))
    });
    // The map of a fault changes with each press, so it follows the buttons. A request has its question or its map above them.
    let map = map::card_part(pin, lanes.aimed_at, page);
    let explains = !has_map(pin) && map.is_none();
    let (above, below) = if has_map(pin) { (None, map) } else { (map.or_else(|| why(page)), None) };
    frame(label, t!("at {at} ms", at = milliseconds(pin.at_us)), page)
        .child((label != title).then(|| p("subtitle").child(sentence(title, names))))
        .child(above)
        .child(place)
        .child(
            action_row()
                .child(if explains { map_offer(page) } else { map::hide_button(page) })
                .child(nudge("pin-earlier", t!(in "pin": "Earlier"), false))
                .child(nudge("pin-later", t!(in "pin": "Later"), true))
                .child(switch)
                .child(remove),
        )
        .child(why_idle(pin, names).map(|why| p("note warn").id("pin-idle").child(why)))
        .child(between_steps(pin.at_us, &page.session))
        .child(has_repair.then(|| p("dim small").child(t!("Its repair moves with it."))))
        .child(
            is_recovery.then(|| p("dim small").child(t!("This pin also stops and restarts the survivors."))),
        )
        .child(is_cut.then(|| other_settings(&[Alternative::PreVote], page)))
        .child(below)
        .child(if explains { variants(page) } else { None })
}

fn time_field(pin: &Pin, page: &Page) -> Element {
    let id = pin.id;
    let last_ms = page.session.lanes().now().end_us.max(pin.at_us).div_ceil(1_000);
    let change = page.on.reform(move |event: Event| match typed_time::read_us(&value_of(&event), last_ms) {
        Ok(at_us) => Msg::Act(Action::Pin(PinAction::Adjust { pin: id, at_us, node: None })),
        Err(why_not) => Msg::Complain(why_not),
    });
    // With another key, the field gets the new time. Otherwise it keeps what the user types.
    let field = el("input").class("input").id("pin-time").key(pin.at_us).attr("inputmode", "decimal");
    let field = field.first_value((pin.at_us as f64 / 1_000.0).to_string()).on_change(change);
    el("label").class("field").child(el("span").child(t!("Time (ms)"))).child(field)
}

fn node_menu(pin: &Pin, own: NodeId, page: &Page) -> Element {
    let Pin { id, at_us, .. } = *pin;
    let change = send(&page.on, move |event: Event| {
        let node = Some(NodeId(value_of(&event).parse().ok()?));
        Some(Msg::Act(Action::Pin(PinAction::Adjust { pin: id, at_us, node })))
    });
    let option = |node: NodeId| {
        el("option")
            .value(node.0.to_string())
            .attr("selected", node == own)
            .child(page.session.names().of(node))
    };
    let menu = el("select").class("select").id("pin-node").key(own.0).on_change(change);
    el("label")
        .class("field")
        .child(el("span").child(t!("Node")))
        .child(menu.children(page.session.lanes().now().tracks.nodes().map(option)))
}

/// The lanes have already shown the run without this command, also in their pale future. As an edit, it is compared with that run.
fn as_edit(mut act: Act, session: &Session) -> Act {
    if let Ok(Action::Do(command)) = &act.does
        && !session.pins().are_awaited()
    {
        let timed = TimedCommand { at_us: session.world().now_us(), command: command.clone() };
        act.does = Ok(Action::Pin(PinAction::Edit(Edit::Add(timed))));
    }
    act
}

/// What the user can add to a lane at the cursor.
fn additions(lane: Lane, page: &Page) -> Element {
    let session = &page.session;
    let on = &page.on;
    let faults = |node| {
        let acts = ["crash", "isolate", "pause"].map(|id| session.act_on(Some(Selection::Node(node)), id));
        action_row().children(acts.into_iter().flatten().map(|act| act_button(&as_edit(act, session), on)))
    };
    let more = |msg| button("button").id("lane-more").on_click(press(on, msg)).child(t!("More"));
    let inspect = |item| more(Msg::Act(Action::Select(Some(item))));
    match lane {
        Lane::Node(node) if session.world().server(node).is_some() => fragment()
            .child(el("h3").child(t!("Add a fault or a repair")))
            .child(
                caution(node, session.world())
                    .map(|claim| p("note warn").child(claim.words(session.names()))),
            )
            .child(faults(node).child(inspect(Selection::Node(node)))),
        Lane::Cluster(cluster) if let Some(view) = session.world().cluster(cluster) => {
            let Some(leader) = view.leader else {
                return action_row().child(inspect(Selection::Cluster(cluster)));
            };
            let title = t!("Add a fault to the leader, {leader}", leader = session.names().of(leader));
            fragment()
                .child(el("h3").child(title))
                .child(faults(leader).child(inspect(Selection::Cluster(cluster))))
        }
        Lane::Node(_) | Lane::Cluster(_) => p("dim").child(t!("It does not exist at this time.")),
        Lane::Client(_) => {
            let writes = client::writes(session);
            let buttons = writes.iter().map(|write| acting(button("button").child(&write.title), write, on));
            action_row()
                .children(buttons)
                .child(more(Msg::ShowAt(Column::Tab(ColumnTab::State), "key".into())))
        }
        Lane::Network | Lane::Settings | Lane::Steps | Lane::Downtime | Lane::Notes => action_row()
            .child(session.act_on(None, "heal").map(|heal| act_button(&heal, on)))
            .child(more(Msg::ShowAt(Column::Tab(ColumnTab::Settings), "latency".into()))),
    }
}

fn of_settings(page: &Page) -> Element {
    let others = button("button")
        .id("lane-more")
        .on_click(press(
            &page.on,
            Msg::ShowAt(Column::Tab(ColumnTab::Settings), ColumnTab::Settings.id().into()),
        ))
        .child(t!("Change any setting from the cursor on…"));
    let mistakes = button("button")
        .id("lane-mistakes")
        .on_click(press(&page.on, Msg::ShowAt(Column::Tab(ColumnTab::Rules), ColumnTab::Rules.id().into())))
        .child(t!("Break a rule…"));
    frame(t!(in "lane": "Settings"), String::new(), page)
        .child(other_settings(&Alternative::ALL, page))
        .child(action_row().child(others).child(mistakes))
}

/// The step that the open card explains. After an edit, this is no longer the one that was clicked.
fn present_step<'a>(lanes: &'a Lanes, session: &Session) -> Option<&'a Bar> {
    let Subject::Step(cluster, us) = session.aids().subject()? else { return None };
    lanes
        .picture
        .steps()
        .find(|step| step.cluster == Some(cluster) && (step.from_us..step.until_us).contains(&us))
}

/// People look for a gap between the two steps of a split. This says that there is none, if the second one begins at this time.
fn between_steps(us: u64, session: &Session) -> Option<Element> {
    let tracks = session.lanes().now().tracks;
    let is_border = |record: &ClusterRecord| {
        matches!(
            tracks.phase_changes(record.cluster, us)[..],
            [
                Phase::Reconfiguring { step: Reconfiguration::SplitPlan, .. },
                Phase::Reconfiguring { step: Reconfiguration::SplitEnd, .. },
                ..
            ]
        )
    };
    if !tracks.lineage().iter().any(is_border) {
        return None;
    }
    Some(p("dim small").id("between-steps").child(t!(
        "This is between the two steps of the split. There is no gap: the leader appends N at once."
    )))
}

fn of_step(step: &Bar, page: &Page) -> Element {
    // The views show what has led to the cursor.
    let open = |id, tab: Tab| {
        button("button")
            .id(id)
            .title(t!("See its messages"))
            .on_click(press(&page.on, Msg::Lanes(LanesMsg::View(tab, step.until_us))))
            .child(if tab == Tab::SpaceTime { t!(in "level": "Messages") } else { tab.name() })
    };
    let name = step.labels.first().map_or("", String::as_str);
    // Other steps can interrupt a leader's time in office, so its step may begin long after its election.
    let is_office = step.fill == Fill::LedStep
        && page.session.aids().why().is_some_and(|why| matches!(why.question(), Question::Crown { .. }));
    let since = if is_office { String::new() } else { t!("from {at}", at = duration(step.from_us)) };
    frame(name, since, page)
        .child(why(page))
        .child(
            action_row()
                .child(map_offer(page))
                .child(open("step-diagram", Tab::SpaceTime))
                .child(open("step-events", Tab::Events)),
        )
        .child(variants(page))
}
