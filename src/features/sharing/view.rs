//! The dialog for sharing a run. The link comes first, then the figure. Pictures, recordings and files are folded away.

use recraft_explain::words::lists::duration;
use recraft_i18n::t;
use yew::prelude::*;

use super::address::Address;
use super::span::{SPANS_US, Span};
use super::{FILE_MAX, notes, students};
use crate::browser::{self, Home, take_files, value_of};
use crate::features::inspector::view::parts::folded;
use crate::msg::{Dialog, Msg, SharingMsg};
use crate::page::public_url::is_lab_public;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, fragment, p, section};
use crate::ui::press::press;
use crate::ui::words::milliseconds;

/// The id of the part about figures.
pub const FIGURE: &str = "share-figure";
/// The id of the button that copies the code block.
pub const COPY_BLOCK: &str = "copy-code-block";

#[derive(Clone, Debug, PartialEq)]
pub struct Form {
    /// The part of the run to record. It starts at the moment to share.
    pub span: Span,
    /// Whether the link shows the run from its beginning.
    pub from_the_beginning: bool,
    /// How many notes the run has, and whether the link shows them as captions.
    pub notes: usize,
    pub has_captions: bool,
    /// The run with these captions, or the built-in scenario, as a figure in Markdown. Other runs have none.
    pub code_block: AttrValue,
    pub link: Link,
    /// The part of a link after its `#`, which carries the run.
    pub fragment: Link,
    /// Says what is on the stage, but not in the link.
    pub omission: Option<&'static str>,
    /// Says which branches the link contains.
    pub branches: Option<&'static str>,
    /// The HTML that shows the run in another page.
    pub html: AttrValue,
    /// The link that opens the task, the lesson or the quiz on the stage at its beginning.
    pub for_students: Option<AttrValue>,
    /// Says what the students get with it.
    pub students_get: &'static str,
    /// Whether that link is the main one.
    pub is_for_students: bool,
    pub dark: bool,
    /// The scale of a PNG, relative to the stage.
    pub scale: u8,
    /// The progress of the recording, in percent.
    pub progress: Option<u64>,
    /// The result of the last action, which screen readers announce.
    pub said: AttrValue,
}

/// The link to the run, which takes a moment to create.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Link {
    Coming,
    Made(AttrValue),
    /// The run is too long for a link.
    TooLong,
    /// This page has no address that others could open.
    Nowhere,
}

impl Default for Form {
    fn default() -> Self {
        Self {
            span: Span::default(),
            from_the_beginning: false,
            notes: 0,
            has_captions: false,
            code_block: AttrValue::Static(""),
            link: Link::Coming,
            fragment: Link::Coming,
            omission: None,
            branches: None,
            html: AttrValue::Static(""),
            for_students: None,
            students_get: "",
            is_for_students: false,
            dark: false,
            scale: 3,
            progress: None,
            said: AttrValue::Static(""),
        }
    }
}

impl Form {
    /// The whole link with this address.
    pub fn link_to(&self, address: &Address) -> Link {
        let fragment = match &self.fragment {
            _ if !address.needs_fragment => "",
            Link::Made(fragment) => fragment,
            missing => return missing.clone(),
        };
        if browser::home() == Home::Package {
            return Link::Nowhere;
        }
        Link::Made((browser::address() + &address.place(fragment)).into())
    }

    /// Shows the result of an action.
    pub fn say(&mut self, text: &'static str) {
        self.said = AttrValue::Static(text);
    }
}

pub fn share(sharing: &Form, on: &Callback<Msg>) -> Html {
    let link = section("")
        .child(el("h3").child(t!("Link")))
        .child(p("dim").child(t!("The link contains the whole run. Nothing is stored on a server.")))
        .child(notes::switch(sharing, on))
        .child(scope(sharing, on))
        .child(link(sharing));
    let fold = |id, title: &'static str, content: Html| folded(id, title, None).child(div("").child(content));
    let students = sharing.for_students.as_ref().map(|link| students::link(link, sharing, on));
    let (students_first, students_folded) =
        if sharing.is_for_students { (students, None) } else { (None, students) };
    let for_room = if is_lab_public() { t!("QR code and worksheet") } else { t!("Worksheet") };
    let folds = div("")
        .child(students_folded.map(|content| fold("share-students", t!("For your students"), content.into())))
        .child(fold("share-picture", t!("Picture of this moment"), picture(sharing, on)))
        .child(fold("share-video", t!("Video and animation"), record(sharing, on)))
        .child(fold("share-class", for_room, in_class(on)))
        .child(fold("share-files", t!("Files"), files(on)));
    div("share")
        .child(
            students_first
                .map(|content| section("").child(el("h3").child(t!("For your students"))).child(content)),
        )
        .child(link)
        .child(figure(sharing))
        .child(folds)
        .child(p("said").id("share-said").role("status").child(&sharing.said))
        .into()
}

/// The code block and the HTML. A run that is too long for a link has neither.
fn figure(sharing: &Form) -> Option<Element> {
    if sharing.link == Link::TooLong {
        return None;
    }
    let copied = |id, label, text: &AttrValue, verb, next| {
        component::<CopyField>(copy_field::Props {
            on_copy: None,
            id,
            label,
            text: text.clone(),
            verb,
            is_primary: false,
            next,
        })
    };
    let block = (!sharing.code_block.is_empty()).then(|| {
        let next = t!("Paste it into a Markdown page of a site that has the lab's plugin.");
        let label = t!("The code block of a figure, for Markdown");
        copied("code-block", label, &sharing.code_block, t!("Copy block"), Some(next))
    });
    let html = (sharing.link != Link::Coming).then(|| {
        copied(
            "frame",
            t!("HTML code to embed this run in another page"),
            &sharing.html,
            t!("Copy HTML"),
            None,
        )
    });
    // The sections below must not move away under the pointer when the fields arrive.
    let awaits_block = block.is_none() && sharing.has_captions;
    let awaits_html = html.is_none();
    let about = if block.is_some() || awaits_block {
        t!("The code block is for Markdown, and the HTML for any other page.")
    } else {
        t!("The HTML works in any page. Examples and runs with notes also have a code block for Markdown.")
    };
    Some(
        section("")
            .id(FIGURE)
            .attr("tabindex", "-1")
            .child(el("h3").child(t!("A figure for your site")))
            .child(p("dim").child(about))
            .child(block)
            .child(awaits_block.then(|| div("room-of-block")))
            .child(html)
            .child(awaits_html.then(|| div("room-of-line"))),
    )
}

fn in_class(on: &Callback<Msg>) -> Html {
    let opens = |id, words: &'static str, dialog| {
        button("button").id(id).on_click(press(on, Msg::Open(Some(dialog)))).child(words)
    };
    div("row")
        .child(is_lab_public().then(|| opens("share-code", t!("QR code of this moment"), Dialog::Code)))
        .child(opens("share-worksheet", t!("Print a worksheet…"), Dialog::Worksheet))
        .into()
}

/// What the link contains, and where it starts.
fn scope(sharing: &Form, on: &Callback<Msg>) -> Element {
    if sharing.has_captions {
        return p("dim").child(t!("The link starts at the first note. It has only the current branch, without the pins that are off."));
    }
    let this_moment = t!("From this moment ({now} ms)", now = milliseconds(sharing.span.from_us));
    fragment()
        .child(sharing.branches.map(|note| p("dim").id("shared-branches").child(note)))
        .child(sharing.omission.map(|note| p("dim").id("shared-without").child(note)))
        .child(
            div("row")
                .role("radiogroup")
                .label(t!("Where the shared run starts"))
                .child(origin(sharing, on, false, this_moment))
                .child(origin(sharing, on, true, t!("From the beginning").into())),
        )
}

fn action(id: &'static str, words: &'static str, msg: SharingMsg, on: &Callback<Msg>) -> Html {
    button("button").id(id).on_click(press(on, Msg::Sharing(msg))).child(words).into()
}

/// A menu whose values are numbers.
fn menu(
    id: &'static str,
    label: &'static str,
    options: Vec<(u64, String)>,
    now: u64,
    onchange: Callback<Event>,
) -> Html {
    el("label")
        .class("field")
        .child(el("span").child(label))
        .child(el("select").class("select").id(id).on_change(onchange).children(options.into_iter().map(
            |(value, words)| {
                el("option").value(value.to_string()).attr("selected", value == now).child(words)
            },
        )))
        .into()
}

fn chosen(event: &Event) -> u64 {
    value_of(event).parse().unwrap_or(0)
}

fn picture(sharing: &Form, on: &Callback<Msg>) -> Html {
    let dark = on.reform(|event: Event| Msg::Sharing(SharingMsg::Dark(chosen(&event) == 1)));
    let scale = on.reform(|event: Event| Msg::Sharing(SharingMsg::Scale(chosen(&event) as u8)));
    let scales = (1..=4).map(|scale| (scale, format!("{scale} ×"))).collect();
    fragment()
        .child(p("dim").child(t!("Light colours are best for printing. SVG stays sharp at any size.")))
        .child(
            div("pair")
                .child(menu(
                    "picture-theme",
                    t!("Colours"),
                    vec![(0, t!("Light").into()), (1, t!("Dark").into())],
                    sharing.dark.into(),
                    dark,
                ))
                .child(menu("picture-scale", t!("PNG size"), scales, sharing.scale.into(), scale)),
        )
        .child(
            div("row")
                .child(action("save-svg", t!("Save SVG"), SharingMsg::Svg, on))
                .child(action("save-png", t!("Save PNG"), SharingMsg::Png, on))
                .child(
                    button("button")
                        .id("save-lanes")
                        .on_click(press(on, Msg::SaveLanes))
                        .child(t!("Save the lanes as SVG")),
                ),
        )
        .into()
}

fn record(sharing: &Form, on: &Callback<Msg>) -> Html {
    if let Some(percent) = sharing.progress {
        return div("recording")
            .child(p("dim").child(t!("Recording: {percent} %", percent)))
            .child(
                el("progress")
                    .id("record-progress")
                    .attr("max", "100")
                    .value(percent.to_string())
                    .label(t!("Recording progress")),
            )
            .child(action("stop-recording", t!("Stop"), SharingMsg::Stop, on))
            .into();
    }
    let spans = SPANS_US.map(|us| (us, duration(us))).into();
    let span = on.reform(|event: Event| Msg::Sharing(SharingMsg::Span(chosen(&event))));
    let plays_ms = sharing.span.plays_ms();
    let (pictures, picture_ms) = sharing.span.pictures();
    fragment()
        .child(p("dim").child(t!("Starts at this moment and uses the colours chosen for pictures.")))
        .child(menu("record-span", t!("Simulated time"), spans, sharing.span.span_us, span))
        .child(p("dim small").child(t!(
            "Video: {seconds} s ({speed}). Animated SVG: {pictures} frames, {film_seconds} s, in a loop.",
            seconds = plays_ms.div_ceil(1000),
            speed = sharing.span.speed.words(),
            pictures,
            film_seconds = (pictures * picture_ms).div_ceil(1000)
        )))
        .child(
            div("row")
                .child(
                    button("button")
                        .id("record-video")
                        .attr("disabled", sharing.span.is_too_long())
                        .title(t!("MP4, or the format that this browser records"))
                        .on_click(press(on, Msg::Sharing(SharingMsg::Record(true))))
                        .child(t!("Record video")),
                )
                .child(action("record-film", t!("Animated SVG"), SharingMsg::Record(false), on)),
        )
        .child(sharing.span.is_too_long().then(|| {
            p("note").child(t!(
                "A video can be at most three minutes long. Choose a shorter time or a higher speed."
            ))
        }))
        .into()
}

fn files(on: &Callback<Msg>) -> Html {
    let onchange = {
        let on = on.clone();
        move |event: Event| {
            let on = on.clone();
            take_files(&event, FILE_MAX, move |given| on.emit(Msg::Sharing(SharingMsg::Given(given))));
        }
    };
    let about = t!(
        "A scenario is the whole run as text. You can read it, edit it, and run it on the command line. To open a scenario, choose it here or drop it anywhere on the page."
    );
    let buttons = div("row").child(action("save-scenario", t!("Save scenario"), SharingMsg::File, on)).child(
        el("label").class("button file").child(t!("Open a file…")).child(
            el("input")
                .attr("type", "file")
                .id("open-file")
                .attr("accept", ".scenario,.txt,text/plain")
                .on_change(onchange),
        ),
    );
    fragment().child(p("dim").child(about)).child(buttons).into()
}

fn origin(sharing: &Form, on: &Callback<Msg>, is: bool, words: String) -> Html {
    let onchange = on.reform(move |_: Event| Msg::Sharing(SharingMsg::FromTheBeginning(is)));
    el("label")
        .class("check")
        .child(
            el("input")
                .attr("type", "radio")
                .attr("name", "link-from")
                .checked(sharing.from_the_beginning == is)
                .on_change(onchange),
        )
        .child(words)
        .into()
}

fn link(sharing: &Form) -> Html {
    let address = match &sharing.link {
        Link::Made(address) => address,
        Link::Nowhere => {
            let why = t!(
                "This lab is inside another page and has no URL of its own. Copy the HTML, or save a file."
            );
            return p("note").child(why).into();
        }
        Link::Coming => return p("dim room-of-line").child(t!("Creating the link…")).into(),
        Link::TooLong => {
            return p("note warn")
                .child(t!("This run is too long for a link. Save it as a file instead."))
                .into();
        }
    };
    fragment()
        .child(component::<CopyField>(copy_field::Props {
            on_copy: None,
            id: "run-link",
            label: t!("The link"),
            text: address.clone(),
            verb: t!("Copy link"),
            is_primary: !sharing.is_for_students,
            next: None,
        }))
        .child((address.len() > recraft_share::GOOD_TEXT_MAX).then(|| {
            p("note warn").child(t!(
                "This link has {count} characters. Some programs cut off long links, so a file is safer.",
                count = address.len()
            ))
        }))
        .into()
}
