//! The tracks say what the world held at each time, however the branch came about.

use recraft_history::History;
use recraft_history::edit::Edit;
use recraft_protocol::node::Node;
use recraft_protocol::settings::MembershipScheme;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::presets::Preset;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::{Status, Tracks};

use super::{played, random_runs};

/// Everything that a picture reads.
fn content(tracks: &Tracks) -> String {
    let time = 0..tracks.end_us();
    let steps: Vec<_> = tracks.lineage().iter().map(|record| tracks.steps(record.cluster, &time)).collect();
    let nodes: Vec<_> =
        tracks.nodes().map(|node| (tracks.states(node, &time), tracks.bids(node, &time))).collect();
    format!("{time:?} {steps:?} {nodes:?} {:?}", tracks.requests())
}

#[test]
#[ignore = "slow"]
fn the_tracks_agree_with_the_world_in_random_runs() {
    for (run, end_us) in random_runs(30) {
        let tracks = played(&run, end_us).branch().tracks().clone();
        let mut history = History::new(run);
        for at_us in (0..end_us).step_by(7_001) {
            history.play_to(at_us);
            let world = history.world();
            assert_eq!(history.branch().lineage(), world.lineage());
            for server in world.servers() {
                let state = tracks.states(server.id(), &(at_us..at_us + 1))[0].value;
                assert_eq!(state.cluster, server.node_or_disk().cluster());
                assert_eq!(state.status == Status::Down, !server.is_up());
                let leads = server.node().is_some_and(Node::is_leader) && !world.is_paused(server.id());
                assert_eq!(state.status == Status::Leading, leads);
            }
            for record in world.lineage().live() {
                let phase = tracks.phases(record.cluster, &(at_us..at_us + 1))[0].value;
                assert_eq!(phase.working_leader(), Phase::of(world, record.cluster).working_leader());
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_forecast_an_outlook_and_an_edit_have_the_tracks_of_a_straight_run() {
    const END_US: u64 = 2_000_000;
    for ((run, _), head_us) in random_runs(24).zip([300_000, 1_200_000, END_US].into_iter().cycle()) {
        let straight = |history: &History| content(played(&history.run(), END_US).branch().tracks());
        let mut history = played(&run, head_us);
        assert_eq!(content(&history.branch().forecast(END_US)), straight(&history));

        let editor = history.editor().unwrap();
        let pin = editor.pins().iter().rfind(|pin| pin.can_move() && pin.at_us < END_US).unwrap();
        let edit = Edit::Move { pin: pin.id, at_us: 900_000, node: None };
        let outlook = editor.outlook(&edit, END_US).unwrap();
        history.edit(&edit).unwrap();
        history.play_to(END_US);
        assert_eq!(content(&outlook.tracks), straight(&history));
        assert_eq!(content(history.branch().tracks()), straight(&history));
        assert_eq!(outlook.world.state_hash(), history.run().play(900_000).state_hash());
    }
}

#[test]
fn a_membership_change_finishes_when_its_last_entry_is_committed() {
    for scheme in [MembershipScheme::ReCraft, MembershipScheme::OneAtATime, MembershipScheme::Joint] {
        let mut run = Preset::Three.run(1);
        run.setup.settings.extensions.membership = scheme;
        let mut history = played(&run, 1_000_000);
        let cluster = ClusterId(1);
        for node in [4, 5].map(NodeId) {
            history.act(Command::AddSpare { node }).unwrap();
        }
        history.act(Command::ChangeMembers { cluster, add: [4, 5].into(), remove: [].into() }).unwrap();
        while !matches!(Phase::of(history.world(), cluster), Phase::Leading { .. }) {
            history.play_to(history.next_us().unwrap());
        }
        assert_eq!(history.branch().tracks().requests()[0].finished, Some(history.moment()), "{scheme:?}");
    }
}
