//! The stage: a canvas that is hidden from screen readers, and the controls on top of it.

use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::all_of;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_lesson::Layout;
use recraft_protocol::node::Role;
use recraft_protocol::types::ClusterId;
use recraft_scenario::task::ActionKind;
use recraft_scene::board::in_words;
use recraft_scene::hand::{Hand, Phase};
use recraft_scene::proposal::Proposal;
use recraft_scene::view::View;
use recraft_session::draft::Draft;
use recraft_session::{Action, Guide, Hold, Selection, Session};
use recraft_sim::command::{Command, Part};
use recraft_sim::server::Server;
use yew::prelude::*;

use super::Stage;
use super::message_tools::{message_tools, message_with_tools};
use super::node_tools::{node_tools, node_with_tools};
use crate::browser::{capture, pressed, pressed_beside, wheel};
use crate::features::introductions::YOU;
use crate::features::stage::questions::is_slide;
use crate::msg::{Msg, StageMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, span};
use crate::ui::icon::Icon;
use crate::ui::press::{
    act, acting, carry_out, icon_button, layout_button, press, send, unless, word_button,
};

/// The id of the part of the stage that takes the keyboard focus.
pub const PICTURE: &str = "stage-picture";

/// A stage on which nothing can be changed. It is on a page that scrolls. `above` is shown on top of the canvas.
pub fn stage_to_watch(stage: &Stage, page: &Page, above: Html) -> Html {
    let tools = toolbar(t!("Zoom"), &stage.hand, &page.on).children(zoom_buttons(&stage.hand, &page.on));
    div("stage").id("stage").child(picture(stage, page, true)).child(above).child(tools).into()
}

/// The stage of the first screen. It has no tools, and no zoom.
pub fn plain_stage(stage: &Stage, page: &Page, above: Html) -> Html {
    // The ring would cross a crown, or the word “candidate”.
    let node = page.session.world().server(YOU).and_then(Server::node);
    let has_ring = node.is_none_or(|node| matches!(node.role(), Role::Follower { .. }));
    let you = span("maybe-you")
        .id("maybe-you")
        .class_if("ringed", has_ring)
        .attr("aria-hidden", "true")
        .child(span("").child(t!("you?")));
    div("stage").id("stage").child(canvas(stage, &page.on)).child(you).child(above).into()
}

/// A stage that pointers do not act on, so a finger on it scrolls the page. `above` is shown on top of the canvas.
pub fn still_stage(stage: &Stage, page: &Page, above: Html) -> Html {
    let canvas = el("canvas").node_ref(stage.canvas.clone()).attr("aria-hidden", "true");
    div("stage").id("stage").child(canvas).child(board_in_words(stage, page)).child(above).into()
}

/// The stage of a run. `above` is shown on top of the canvas.
pub fn stage(stage: &Stage, page: &Page, above: Html) -> Html {
    let Page { on, session, .. } = page;
    let scrolls = page.embedded.is_some();
    if stage.preview.is_some() {
        return div("stage")
            .id("stage")
            .class_if("outdated", stage.shows_outdated_logs())
            .child(picture(stage, page, scrolls))
            .child(board_in_words(stage, page))
            .into();
    }
    let is_new = session.world().now_us() == 0 && !session.playback().is_moving() && page.is_sandbox();
    let words = board_in_words(stage, page);
    div("stage")
        .id("stage")
        .class_if("rows", words.is_some())
        .child(picture(stage, page, scrolls))
        .child(words)
        .child(if let Some(draft) = session.draft_by_hand() {
            Some(planned(draft, session, on))
        } else {
            session.hold_to_explain().map(|hold| on_hold(hold, on))
        })
        .child(message_with_tools(page).map(|flight| {
            message_tools(&stage.tools, flight, &session.acts(Some(Selection::Flight(flight.id))), on)
        }))
        .child(node_with_tools(page).map(|node| node_tools(&stage.tools, node, page)))
        .child(above)
        .child((!page.has_caption_below()).then(|| tools(stage, page)))
        .child((is_new && !is_slide(page)).then(|| {
            button("button primary poster")
                .id("begin")
                .on_click(press(on, Msg::Begin))
                .child(Icon::Play.draw())
                .child(t!("Play"))
        }))
        .into()
}

/// What the board shows and the outline does not say. While time passes, it would change too fast to read.
fn board_in_words(stage: &Stage, page: &Page) -> Option<Element> {
    let view = stage.view(page);
    view.board?;
    if stage.shows_outdated_logs() {
        return None;
    }
    let has_question =
        page.session.lesson().is_some_and(|card| card.is_open()) || stage.is_unanswered_slide(page);
    let is_asked = if stage.preview.is_some() { view.asks } else { has_question };
    let lines =
        if view.runs { Vec::new() } else { in_words(stage.world(page), &View { asks: is_asked, ..view }) };
    let list = el("ul").class("hidden-visually").id("board").label(t!("The logs as rows"));
    Some(list.children(lines.into_iter().map(|line| el("li").child(line))))
}

/// If the page `scrolls`, the wheel zooms only with Ctrl.
fn picture(stage: &Stage, page: &Page, scrolls: bool) -> Element {
    let on = &page.on;
    let hand = &stage.hand;
    let turn = send(on, move |event: WheelEvent| {
        if scrolls && !event.ctrl_key() {
            return None;
        }
        event.prevent_default();
        let (by, x, y) = wheel(&event);
        Some(Msg::Stage(StageMsg::Wheel(by, x, y)))
    });
    div("view")
        .id(PICTURE)
        .attr("tabindex", "0")
        .role("group")
        .on_key_down(zoom_keys(hand, on))
        .label(t!("Stage. Press plus or minus to zoom, the arrow keys to move, and 0 to fit everything to the screen"))
        .child(canvas(stage, on).attr("title", stage.tip(page)).on_wheel(turn))
}

fn canvas(stage: &Stage, on: &Callback<Msg>) -> Element {
    let point = |phase: Phase| on.reform(move |event: PointerEvent| Msg::Point(phase, pressed(&event)));
    let onpointerdown = send(on, |event: PointerEvent| {
        capture(&event);
        (event.button() == 0).then(|| Msg::Point(Phase::Down, pressed(&event)))
    });
    el("canvas")
        .node_ref(stage.canvas.clone())
        .attr("aria-hidden", "true")
        .class_if("over", stage.hand.hover.is_some())
        .class_if("cutting", stage.hand.cutting)
        .on_pointer_down(onpointerdown)
        .on_pointer_move(point(Phase::Move))
        .on_pointer_up(point(Phase::Up))
        .on_pointer_cancel(point(Phase::Gone))
        .on_pointer_leave(point(Phase::Gone))
}

/// Lets a line of the scissors begin beside the canvas, for example in the text above it.
pub fn draws_from(stage: &Stage, on: &Callback<Msg>) -> Option<Callback<PointerEvent>> {
    let canvas = stage.canvas.clone();
    let begin = move |event: PointerEvent| {
        if event.button() != 0 {
            return None;
        }
        Some(Msg::Point(Phase::Down, pressed_beside(&event, &canvas)?))
    };
    stage.hand.cutting.then(|| send(on, begin))
}

fn zoom_keys(hand: &Hand, on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    let whole = hand.camera.is_whole();
    send(on, move |event: KeyboardEvent| {
        let look = key(&event, whole)?;
        event.prevent_default();
        Some(Msg::Stage(look))
    })
}

/// What the keys do while the stage has the focus. If the whole stage is visible, it cannot move, so the
/// arrow keys keep their usual meaning.
fn key(event: &KeyboardEvent, whole: bool) -> Option<StageMsg> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    Some(match event.key().as_str() {
        "ArrowLeft" if event.shift_key() => StageMsg::Cell(-1, 0),
        "ArrowRight" if event.shift_key() => StageMsg::Cell(1, 0),
        "ArrowUp" if event.shift_key() => StageMsg::Cell(0, -1),
        "ArrowDown" if event.shift_key() => StageMsg::Cell(0, 1),
        "+" | "=" => StageMsg::Closer(true),
        "-" | "−" => StageMsg::Closer(false),
        "0" => StageMsg::Whole,
        "ArrowLeft" if !whole => StageMsg::Shift(1.0, 0.0),
        "ArrowRight" if !whole => StageMsg::Shift(-1.0, 0.0),
        "ArrowUp" if !whole => StageMsg::Shift(0.0, 1.0),
        "ArrowDown" if !whole => StageMsg::Shift(0.0, -1.0),
        _ => return None,
    })
}

/// Says that something is on hold, with a button that releases it. A cluster in which nothing moves must not
/// look broken.
fn on_hold(hold: Hold, on: &Callback<Msg>) -> Html {
    let words = match hold {
        Hold::Everything => t!("Everything is on hold").to_owned(),
        Hold::Messages(count) => tn!(count, "{count} message is on hold", "{count} messages are on hold"),
    };
    div("on-hold")
        .id("on-hold")
        .role("group")
        .label(words.clone())
        .child(Icon::Pause.draw())
        .child(span("words").child(words))
        .child(
            button("button")
                .id("release-all")
                .title(t!("Let messages and timers continue from where they are"))
                .on_click(act(on, Action::Do(Command::Release)))
                .child(t!("Release")),
        )
        .into()
}

/// The clusters that a plan would create, in words.
fn result(draft: &Draft, session: &Session) -> String {
    let one = |(cluster, part): (ClusterId, Part)| {
        t!(
            "{cluster}: {nodes}, {keys}.",
            cluster,
            nodes = all_of(session.names().each(part.members.iter())),
            keys = keys(&part.ranges)
        )
    };
    draft.outcome(session.world()).into_iter().map(one).collect::<Vec<_>>().join(signs().space)
}

/// Asks whether to merge two clusters that the user has put together.
fn planned(draft: &Draft, session: &Session, on: &Callback<Msg>) -> Html {
    let world = session.world();
    let name = match draft.proposal(world) {
        Proposal::Merge(one, others) if others.len() == 1 => {
            t!("Merge {coordinator} and {other}", coordinator = one, other = others[0])
        }
        _ => t!("Merge").to_owned(),
    };
    let merge = match session.task_refuses(ActionKind::Merge) {
        Some(why) => {
            unless(button("button").id("plan").child(name.clone()), Some(&why), Action::Edit(None), on)
        }
        None => carry_out("plan", name.clone(), draft.command(world), on),
    };
    div("planned")
        .id("planned")
        .role("group")
        .label(name)
        .child(span("hidden-visually").role("status").child(result(draft, session)))
        .child(merge)
        .child(
            icon_button(Icon::Close, t!("Cancel"), t!("Cancel (Esc)"))
                .id("plan-cancel")
                .on_click(act(on, Action::Edit(None))),
        )
        .into()
}

fn toolbar(label: &'static str, hand: &Hand, on: &Callback<Msg>) -> Element {
    div("tools view-tools").role("group").label(label).on_key_down(zoom_keys(hand, on))
}

/// The toolbar. It lies in a corner of the stage, or beside a caption.
pub fn tools(stage: &Stage, page: &Page) -> Html {
    let hand = &stage.hand;
    let on = &page.on;
    // The key X picks up the scissors anywhere, and then their button shows it.
    let has_network_tools = hand.cutting || page.places.is_kept_open || page.session.guide() != Guide::Script;
    toolbar(t!("Zoom and network tools"), hand, on)
        .child(if has_network_tools { Some(network_tools(hand, page)) } else { None })
        .child(
            (has_network_tools && page.embedded.is_none())
                .then(|| layout_button("layout", page.layout() != Layout::Ring, on).class("icon")),
        )
        .child((page.embedded.is_none() && !page.is_sandbox()).then(|| {
            word_button("button quiet icon", Icon::Legend, t!("Legend"), t!("What am I looking at? (K)"))
                .id("legend-button")
                .on_click(press(on, Msg::Legend))
        }))
        .children(zoom_buttons(hand, on))
        .into()
}

fn network_tools(hand: &Hand, page: &Page) -> Element {
    let on = &page.on;
    // A node does not know whether the network is cut. In the Sandbox, the bar has this button.
    let has_heal = page.embedded.is_some() || !page.is_sandbox();
    let shows_cut = has_heal && page.session.is_cut() && !page.session.sees_only_own_node();
    let heal = if shows_cut { page.session.act_on(None, "heal") } else { None };
    fragment()
        .child(heal.map(|heal| acting(button("button quiet").id("stage-heal").child(&heal.name), &heal, on)))
        .child(
            word_button(
                "button quiet icon",
                Icon::Scissors,
                t!("Cut"),
                t!(
                    "Draw a line through a cluster to cut the network, or from node to node to cut a link (X)"
                ),
            )
            .id("scissors")
            .class_if("taken", hand.cutting)
            .truth("aria-pressed", hand.cutting)
            .on_click(press(on, Msg::Stage(StageMsg::Scissors))),
        )
}

fn zoom_buttons(hand: &Hand, on: &Callback<Msg>) -> [Element; 3] {
    let whole = hand.camera.is_whole();
    let look = |look: StageMsg| press(on, Msg::Stage(look));
    [
        icon_button(Icon::Plus, t!("Zoom in"), t!("Zoom in (+)"))
            .id("zoom-in")
            .class("zoom")
            .on_click(look(StageMsg::Closer(true))),
        icon_button(Icon::Minus, t!("Zoom out"), t!("Zoom out (−)"))
            .id("zoom-out")
            .class("zoom")
            .attr("disabled", whole)
            .on_click(look(StageMsg::Closer(false))),
        icon_button(Icon::Whole, t!("Fit to screen"), t!("Fit to screen (0)"))
            .id("fit-all")
            .attr("disabled", whole)
            .on_click(look(StageMsg::Whole)),
    ]
}
