//! The space-time diagram: a canvas, its controls, and a description in words.

use std::rc::Rc;

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_session::diagram_lanes::DiagramLanes;
use recraft_session::{Action, LookAt, Selection};
use yew::prelude::*;

use super::model::{Line, SpaceTime, Words};
use crate::browser::{capture, pressed};
use crate::features::events::told;
use crate::msg::{DiagramMsg, Msg};
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::menu::menu;
use crate::ui::press::{act, icon_button, press, send};

#[derive(PartialEq)]
pub struct Props {
    pub canvas: NodeRef,
    pub told: Rc<SpaceTime>,
    pub over: bool,
    pub selection: Option<Selection>,
    pub on: Callback<Msg>,
}

/// How much a button or a key zooms, and how far it moves the diagram.
const ZOOM: f64 = 1.6;
const PAN: f64 = 0.25;

/// The diagram with its controls, in the presenter view and below a log.
pub fn space_time(props: &Props) -> Html {
    let tools = toolbar()
        .child(look("past-earlier", t!("Earlier"), Icon::Backward, LookAt::Pan(-PAN), props))
        .child(look("past-later", t!("Later"), Icon::Forward, LookAt::Pan(PAN), props))
        .child(zoom(props))
        .child(span("gap"))
        .child(save_and_walk(props));
    frame(props)
        .child(tools)
        .child(plot(props))
        .child(props.told.has_words.then(|| folded_words(props)))
        .into()
}

/// The diagram in the timeline, which has [`timeline_tools`] in its own row.
pub fn in_timeline(props: &Props) -> Html {
    let words = props.told.words.as_ref().map(|words| {
        let refusals = t!("A red cross in a circle: the node refuses a request.");
        div("in-words").child(lines(props, words)).child(symbols().child(signs().space).child(refusals))
    });
    frame(props).child(plot(props)).child(words).into()
}

pub fn timeline_tools(props: &Props) -> Html {
    let told = &props.told;
    let as_text = button("button quiet")
        .id("past-words")
        .truth("aria-pressed", told.words.is_some())
        .on_click(act(&props.on, Action::LookAt(LookAt::Words)))
        .child(t!("As text"));
    toolbar()
        .child((!told.clusters.is_empty()).then(|| cluster_menu(props)))
        .child(p("hint").child(told.clusters.is_empty().then(|| t!("Click an arrow to see its message."))))
        .child(zoom(props))
        .child(as_text)
        .child(save_and_walk(props))
        .into()
}

fn cluster_menu(props: &Props) -> Element {
    let choice = |name, lanes, is_chosen| (name, is_chosen, Msg::Diagram(DiagramMsg::Lanes(lanes)));
    let shown = props.told.cluster;
    let clusters = props.told.clusters.iter().map(|&cluster| {
        choice(t!("Nodes of {cluster}", cluster), DiagramLanes::Cluster(cluster), shown == Some(cluster))
    });
    let all = choice(t!("All nodes").into(), DiagramLanes::AllNodes, shown.is_none());
    menu("diagram-cluster", &props.on, vec![("", clusters.chain([all]).collect())])
        .label(t!("Nodes in the diagram"))
}

fn frame(props: &Props) -> Element {
    div("spacetime")
        .attr("data-follows", props.told.follows.to_string())
        .attr("data-span", props.told.span.clone())
}

fn plot(props: &Props) -> Element {
    let label = if props.told.has_words {
        t!(
            "Space-time diagram. Press the left and right arrow keys to move, plus and minus to zoom, and End to follow the latest events. “As text” shows the same events as a list."
        )
    } else {
        t!(
            "Space-time diagram. Press the left and right arrow keys to move, plus and minus to zoom, and End to follow the present event."
        )
    };
    div("plot")
        .attr("tabindex", "0")
        .role("group")
        .label(label)
        .on_key_down(keys(&props.on))
        .on_scroll(props.on.reform(|_| Msg::Diagram(DiagramMsg::Scrolled)))
        .child(canvas(props))
}

fn canvas(props: &Props) -> Html {
    let on = &props.on;
    let gesture = |make: fn(&PointerEvent) -> DiagramMsg| {
        on.reform(move |event: PointerEvent| Msg::Diagram(make(&event)))
    };
    let down = on.reform(|event: PointerEvent| {
        capture(&event);
        Msg::Diagram(DiagramMsg::Down(pressed(&event)))
    });
    let onwheel = on.reform(|event: WheelEvent| {
        event.prevent_default();
        let (right, down) =
            if event.shift_key() { (event.delta_y(), 0.0) } else { (event.delta_x(), event.delta_y()) };
        Msg::Diagram(DiagramMsg::Wheel(event.offset_x().into(), right, down))
    });
    el("canvas")
        .node_ref(props.canvas.clone())
        .attr("aria-hidden", "true")
        .class_if("over", props.over)
        .style(format!("--lanes:{}", props.told.lanes))
        .on_wheel(onwheel)
        .on_pointer_down(down)
        .on_pointer_move(gesture(|event| DiagramMsg::Move(pressed(event))))
        .on_pointer_up(gesture(|event| DiagramMsg::Up(pressed(event))))
        .on_pointer_cancel(gesture(|event| DiagramMsg::Gone(event.pointer_id())))
        .on_pointer_leave(gesture(|event| DiagramMsg::Gone(event.pointer_id())))
        .into()
}

fn keys(on: &Callback<Msg>) -> Callback<KeyboardEvent> {
    send(on, |event: KeyboardEvent| {
        let change = match event.key().as_str() {
            "ArrowLeft" => LookAt::Pan(-PAN),
            "ArrowRight" => LookAt::Pan(PAN),
            "+" | "=" => LookAt::Zoom(1.0 / ZOOM, 0.5),
            "-" | "−" => LookAt::Zoom(ZOOM, 0.5),
            "End" => LookAt::Present,
            _ => return None,
        };
        event.prevent_default();
        Some(Msg::Act(Action::LookAt(change)))
    })
}

fn toolbar() -> Element {
    div("viewbar").role("toolbar").label(t!("Visible time range"))
}

fn tool(id: &'static str, name: &'static str, icon: Icon, msg: Msg, props: &Props) -> Element {
    icon_button(icon, name, name).id(id).on_click(press(&props.on, msg))
}

fn look(id: &'static str, name: &'static str, icon: Icon, change: LookAt, props: &Props) -> Element {
    tool(id, name, icon, Msg::Act(Action::LookAt(change)), props)
}

fn zoom(props: &Props) -> Element {
    let follow = button("button quiet")
        .id("past-follow")
        .truth("aria-pressed", props.told.follows)
        .on_click(act(&props.on, Action::LookAt(LookAt::Present)))
        .child(t!("Follow"));
    fragment()
        .child(look("past-out", t!("Zoom out"), Icon::Minus, LookAt::Zoom(ZOOM, 0.5), props))
        .child(look("past-in", t!("Zoom in"), Icon::Plus, LookAt::Zoom(1.0 / ZOOM, 0.5), props))
        .child(span("span").child(&props.told.span))
        .child(follow)
}

fn save_and_walk(props: &Props) -> Element {
    let walk = |id: &'static str, name: &'static str, icon: Icon, onward: bool| {
        tool(id, name, icon, Msg::Act(Action::Walk { onward }), props)
            .attr("disabled", props.selection.is_none())
    };
    fragment()
        .child(tool("past-save", t!("Save the diagram as SVG"), Icon::Save, Msg::SaveDiagram, props))
        .child(walk("walk-back", t!("Previous event of the selected item ([)"), Icon::Previous, false))
        .child(walk("walk-on", t!("Next event of the selected item (])"), Icon::Following, true))
}

/// The diagram in words. The rows exist only while this part is open, because under load they all change ten
/// times a second.
fn folded_words(props: &Props) -> Html {
    let on = props.on.clone();
    let toggle = move |event: MouseEvent| {
        event.prevent_default();
        on.emit(Msg::Act(Action::LookAt(LookAt::Words)));
    };
    let told = props.told.words.as_ref();
    el("details")
        .class("in-words")
        .attr("open", told.map(|_| ""))
        .child(el("summary").on_click(toggle).child(t!("As text")))
        .children(told.map(|told| lines(props, told)))
        .child(symbols())
        .into()
}

fn symbols() -> Element {
    p("dim small signs")
            .child(t!("Symbols. Ring: starts an election. Crown: becomes leader. Bar: commits. Diamond: commits a configuration. Vertical line: enters an epoch. Cross: crashes. Triangle: restarts. Red cross: lost message. The colour of the band shows the cluster, and its shade shows the term."))
}

fn lines(props: &Props, words: &Words) -> Html {
    let row = |line: &Line| {
        let selected = props.selection == Some(line.target);
        let line_button = told(line.target, line.at_us, &line.text, selected, &props.on);
        el("li").key(format!("{:?}", line.target)).child(line_button)
    };
    let dim = |text: String| el("li").class("dim").child(text);
    el("ol")
        .label(t!("What the diagram shows, oldest first"))
        .child(
            (words.more > 0)
                .then(|| dim(t!("{more} earlier events: zoom in to see them.", more = words.more))),
        )
        .children(words.lines.iter().map(row))
        .child(words.lines.is_empty().then(|| dim(t!("Nothing happened in this time range.").into())))
        .into()
}
