//! What you can do to a message on its way.

use recraft_i18n::t;
use recraft_sim::command::Command;
use recraft_sim::flight::{Flight, FlightId};

use super::{Act, Entry, entry};
use crate::Action;

/// How much one press delays a message.
const DELAY_US: u64 = 50_000;

pub(super) const ACTS: [Entry<FlightId>; 5] = [
    entry("hold", Some(('h', || t!("Hold or release the selected message"))), |session, flight| {
        Some(if session.world().flight(flight).is_some_and(Flight::is_held) {
            let release = Command::Deliver { flight, up_to: None };
            act(t!("Release"), t!("Release this message"), release)
        } else {
            let about = t!("Hold this message here; everything else keeps moving");
            act(t!("Hold"), about, Command::Catch { flight })
        })
    }),
    entry("arrive", None, |_, flight| {
        let about = t!("Deliver this message now, ahead of messages that were sent earlier");
        Some(act(t!("Deliver now"), about, Command::Arrive { flight }))
    }),
    entry("drop", Some(('d', || t!("Drop the selected message"))), |_, flight| {
        Some(act(t!("Drop"), t!("Drop this message"), Command::Drop { flight }))
    }),
    entry("delay", None, |_, flight| {
        let about = t!("Deliver this message 50 ms later");
        Some(
            act(t!("Delay 50 ms"), about, Command::Delay { flight, by_us: DELAY_US })
                .named(t!(in "a message": "Delay")),
        )
    }),
    entry("duplicate", None, |_, flight| {
        Some(act(t!("Duplicate"), t!("Deliver this message twice"), Command::Duplicate { flight }))
    }),
];

fn act(title: &str, about: &str, command: Command) -> Act {
    Act::new(title, about, Action::Do(command))
}
