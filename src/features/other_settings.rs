//! The buttons that play the same run with another setting from its beginning.

use recraft_history::edit::Edit;
use recraft_i18n::t;
use recraft_protocol::settings::{Extensions, MembershipScheme, Settings};
use recraft_session::branches::protocol_changes;
use recraft_session::{Action, PinAction, Session};
use recraft_sim::command::{Command, TimedCommand};

use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment};
use crate::ui::press::act;

#[derive(Clone, Copy)]
pub enum Alternative {
    PreVote,
    CheckQuorum,
    Joint,
    ReCraft,
}

impl Alternative {
    pub const ALL: [Self; 4] = [Self::PreVote, Self::CheckQuorum, Self::Joint, Self::ReCraft];
}

/// The method that the run already has gets no button.
pub fn other_settings(alternatives: &[Alternative], page: &Page) -> Element {
    let session = &page.session;
    let offer = |alternative: &Alternative| {
        let (id, (name, edit)) = match alternative {
            Alternative::PreVote => {
                ("with-pre-vote", toggled(|all, pre_vote| Extensions { pre_vote, ..all }, session)?)
            }
            Alternative::CheckQuorum => (
                "with-check-quorum",
                toggled(|all, check_quorum| Extensions { check_quorum, ..all }, session)?,
            ),
            Alternative::Joint => ("with-joint", with_method(MembershipScheme::Joint, session)?),
            Alternative::ReCraft => ("with-recraft", with_method(MembershipScheme::ReCraft, session)?),
        };
        Some(button("button").id(id).on_click(act(&page.on, Action::Pin(PinAction::Edit(edit)))).child(name))
    };
    let buttons: Vec<Element> = alternatives.iter().filter_map(offer).collect();
    if buttons.is_empty() {
        return fragment();
    }
    fragment().child(el("h3").child(t!("Play the same run with"))).child(div("row").children(buttons))
}

/// Switches an extension off for the whole run, or on if the run never has it. Returns the name of this change, and its edit.
/// `None` if a later pin changes it together with another setting, which would be lost.
fn toggled(set: fn(Extensions, bool) -> Extensions, session: &Session) -> Option<(String, Edit)> {
    let with =
        |settings: &Settings, is_on| Settings { extensions: set(settings.extensions, is_on), ..*settings };
    let has = |settings: &Settings| with(settings, true) == *settings;
    let mut edits = Vec::new();
    for pin in
        session.lanes().now().pins.iter().map(|named| &named.pin).filter(|pin| pin.works() && pin.at_us > 0)
    {
        if let Some((old, new)) = pin.settings_change()
            && has(old) != has(new)
        {
            if with(old, has(new)) != *new {
                return None;
            }
            edits.push(Edit::Switch { pin: pin.id, on: false });
        }
    }
    let first = first_settings(session);
    let is_wanted = !has(&first) && edits.is_empty();
    if has(&first) != is_wanted {
        edits.insert(0, from_beginning(with(&first, is_wanted)));
    }
    let name = protocol_changes(&with(&first, !is_wanted), &with(&first, is_wanted)).pop()?;
    Some((name, Edit::All(edits)))
}

fn with_method(membership: MembershipScheme, session: &Session) -> Option<(String, Edit)> {
    let first = first_settings(session);
    let settings = Settings { extensions: Extensions { membership, ..first.extensions }, ..first };
    Some((protocol_changes(&first, &settings).pop()?, from_beginning(settings)))
}

const fn from_beginning(settings: Settings) -> Edit {
    Edit::Add(TimedCommand { at_us: 0, command: Command::SetSettings { settings } })
}

/// Whether a command after the beginning chooses the method of membership changes. It would override the button.
pub fn changes_method_later(session: &Session) -> bool {
    let later = session.lanes().now().pins.iter().filter(|named| named.pin.works() && named.pin.at_us > 0);
    later
        .filter_map(|named| named.pin.settings_change())
        .any(|(old, new)| old.extensions.membership != new.extensions.membership)
}

/// The settings with which the run begins, after the commands at time 0.
fn first_settings(session: &Session) -> Settings {
    let mut first = session.world().setup().settings;
    for timed in session.history().branch().commands().take_while(|timed| timed.at_us == 0) {
        if let Command::SetSettings { settings } = timed.command {
            first = settings;
        }
    }
    first
}
