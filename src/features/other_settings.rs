//! The buttons that play the same run with another setting from its beginning.

use recraft_history::edit::{Edit, PinId};
use recraft_protocol::settings::{Extensions, MembershipScheme, Settings};
use recraft_sim::command::{Command, TimedCommand};
use recraft_words::t;

use crate::page::Page;
use crate::session::branches::protocol_changes;
use crate::session::{Action, PinAction, Session};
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

/// Pre-Vote and CheckQuorum are toggled. The method that the run already has gets no button.
pub fn other_settings(alternatives: &[Alternative], page: &Page) -> Element {
    let first = first_settings(&page.session);
    let now = first.extensions;
    let offer = |alternative: &Alternative| {
        let (id, extensions) = match alternative {
            Alternative::PreVote => ("with-pre-vote", Extensions { pre_vote: !now.pre_vote, ..now }),
            Alternative::CheckQuorum => {
                ("with-check-quorum", Extensions { check_quorum: !now.check_quorum, ..now })
            }
            Alternative::Joint => ("with-joint", Extensions { membership: MembershipScheme::Joint, ..now }),
            Alternative::ReCraft => {
                ("with-recraft", Extensions { membership: MembershipScheme::ReCraft, ..now })
            }
        };
        let settings = Settings { extensions, ..first };
        let mut name = protocol_changes(&first, &settings).pop()?;
        let mut edit = Edit::Add(TimedCommand { at_us: 0, command: Command::SetSettings { settings } });
        if matches!(alternative, Alternative::PreVote | Alternative::CheckQuorum)
            && let Some(pin) = later_pin(&name, &page.session)
        {
            name = protocol_changes(&settings, &first).pop()?;
            edit = Edit::Switch { pin, on: false };
        }
        Some(button("button").id(id).on_click(act(&page.on, Action::Pin(PinAction::Edit(edit)))).child(name))
    };
    fragment()
        .child(el("h3").child(t!("Play the same run with")))
        .child(div("row").children(alternatives.iter().filter_map(offer)))
}

/// A pin after the beginning that makes exactly this change. The other run is then the one without it.
fn later_pin(change: &str, session: &Session) -> Option<PinId> {
    let mut later =
        session.lanes_now().pins.iter().map(|named| &named.pin).filter(|pin| pin.works() && pin.at_us > 0);
    let pin = later
        .find(|pin| pin.settings_change().is_some_and(|(old, new)| protocol_changes(old, new) == [change]))?;
    Some(pin.id)
}

/// Whether a command after the beginning chooses the method of membership changes. It would override the button.
pub fn changes_method_later(session: &Session) -> bool {
    let later = session.lanes_now().pins.iter().filter(|named| named.pin.works() && named.pin.at_us > 0);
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
