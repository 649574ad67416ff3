//! Fills the outline with what the reader may know of the run.

use recraft_explain::facts::Facts;
use recraft_explain::outline::{OnStage, Outline, data};
use recraft_explain::words::turn::{knowledge, knowledge_without_logs};
use recraft_i18n::punctuation::signs;
use recraft_session::Session;

pub fn of_session(session: &Session) -> Outline {
    let world = session.world();
    let mut facts = Facts::of(world);
    let in_ring = session.you().filter(|_| !session.decides_on_board());
    let asked = in_ring.map_or_else(|| facts.asked_keys(), |you| facts.keys_for(you));
    if session.sees_only_own_node()
        && let Some(server) = session.you().and_then(|you| world.server(you))
    {
        let turn = world.next_turn(server.id());
        let me = turn.as_ref().map_or(server.node_or_disk(), |turn| &turn.me);
        let lines = match in_ring.and_then(|you| facts.node(you)) {
            Some(you) => {
                knowledge_without_logs(me, turn.as_ref(), &data(&facts, &asked, you), session.names())
            }
            None => knowledge(me, turn.as_ref(), session.names()),
        };
        let alone = Some((server.id(), lines.join(signs().space)));
        return Outline { alone, flights: Some(0), has_inspector: true, ..Outline::default() };
    }
    if let Some(told) = session.told_violation() {
        facts.tell(told);
    }
    let shows_quorum = session.lesson().is_some_and(|card| card.cue().shows_quorum());
    Outline::of_run(
        world,
        &facts,
        &asked,
        OnStage { is_moving: session.playback().is_moving(), shows_quorum },
    )
}
