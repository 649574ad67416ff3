//! Clients on the sides of a partition, in the Sandbox.

use recraft_history::edit::{Edit, PinId};
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_session::{Action, PinAction, Selection};
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

use super::lab::Lab;
use crate::msg::Msg;

const K1: ClientId = ClientId(1);

/// Five nodes, of which two followers are on the small side with k1. Returns one of these.
fn with_drawn_cut() -> (Lab, NodeId) {
    let mut lab = Lab::led("five");
    lab.run("#offer-write");
    lab.play_for_ms(500);
    let leader = lab.leader();
    let small: NodeSet =
        lab.session().world().everyone().iter().filter(|&node| node != leader).take(2).collect();
    let node = small.first().unwrap();
    lab.send(Msg::Act(Action::DrawCut { groups: vec![small], placements: vec![(Clients::One(K1), node)] }));
    (lab, node)
}

fn write(lab: &mut Lab, at: Option<NodeId>) {
    lab.send(Msg::Act(Action::Write { key: "plum".into(), value: "blue".into(), at }));
}

fn beside(lab: &Lab, client: u32) -> Option<NodeId> {
    lab.session().world().placements().beside(ClientId(client))
}

#[test]
fn a_write_on_the_small_side_says_why_it_waits_until_its_client_is_moved() {
    let (mut lab, _) = with_drawn_cut();
    let leader = lab.leader();
    write(&mut lab, None);
    lab.play_for_ms(2_000);
    lab.assert_says(&format!("Client k1 is cut off from the leader {leader}"));
    lab.run("reload");
    lab.send(Msg::Act(Action::Select(Some(Selection::Client(K1)))));
    lab.wait();
    lab.assert_says("A cut separates k1 from");
    lab.fill("client-location", &leader.0.to_string());
    lab.play_for_ms(3_000);
    assert_eq!(lab.session().world().client(K1).unwrap().outstanding, None);
    lab.fill("client-location", "");
    assert_eq!(beside(&lab, 1), None);
}

#[test]
fn undo_and_redo_take_a_cut_together_with_its_placements_but_not_with_a_later_move() {
    let (mut lab, node) = with_drawn_cut();
    let leader = lab.leader();
    lab.command(Command::PlaceClients { clients: Clients::One(K1), beside: Some(leader) });
    for (key, placed, is_cut) in [
        ("Undo", Some(node), true),
        ("Undo", None, false),
        ("Redo", Some(node), true),
        ("Redo", Some(leader), true),
    ] {
        lab.run(key);
        assert_eq!((beside(&lab, 1), lab.session().world().partition().is_some()), (placed, is_cut), "{key}");
    }
}

#[test]
fn placements_by_hand_are_undone_one_by_one() {
    let mut lab = Lab::led("five");
    for client in [1, 2] {
        lab.command(Command::PlaceClients {
            clients: Clients::One(ClientId(client)),
            beside: Some(NodeId(4)),
        });
    }
    write(&mut lab, None);
    lab.run("Undo Undo");
    assert_eq!((beside(&lab, 1), beside(&lab, 2)), (Some(NodeId(4)), None));
}

#[test]
fn a_placement_moves_with_its_cut_and_is_also_a_pin_of_its_own() {
    let (mut lab, node) = with_drawn_cut();
    let [placement, cut] = [PinId(1), PinId(2)];
    assert_eq!(lab.session().lanes().pin(placement).unwrap().label, format!("beside {node}"));
    lab.send(Msg::Act(Action::Pin(PinAction::Edit(Edit::Move { pin: cut, at_us: 1_200_000, node: None }))));
    lab.wait();
    assert_eq!([placement, cut].map(|pin| lab.time_of(pin)), [1_200_000; 2]);
    let leader = lab.leader();
    let edit = Edit::Move { pin: placement, at_us: 1_300_000, node: Some(leader) };
    lab.send(Msg::Act(Action::Pin(PinAction::Edit(edit))));
    lab.wait();
    assert_eq!((lab.time_of(cut), beside(&lab, 1)), (1_200_000, Some(leader)));
}

#[test]
fn clients_that_come_after_a_drawn_cut_get_a_side() {
    let (mut lab, node) = with_drawn_cut();
    let leader = lab.leader();
    write(&mut lab, Some(leader));
    assert_eq!(beside(&lab, 2), Some(leader), "k1 does not reach the chosen node");
    write(&mut lab, Some(node));
    write(&mut lab, Some(node));
    assert_eq!(beside(&lab, 3), Some(node), "k1 is busy");
    lab.command(Command::Load { clients: 3, pause_us: 30_000 });
    assert!(lab.session().world().can_reach(beside(&lab, 101).unwrap(), leader));
}

#[test]
fn another_kind_of_partition_places_nobody() {
    let mut lab = Lab::led("five");
    let leader = lab.leader();
    lab.command(lab.session().isolation(leader));
    write(&mut lab, Some(leader));
    assert!(lab.session().world().placements().is_empty());
}

#[test]
fn only_the_sandbox_places_clients() {
    for (url, places) in [
        ("?preset=five", true),
        ("?scenario=chapter-3", false),
        ("?lesson=02-leader-election", false),
        ("embed?preset=five", false),
    ] {
        let mut lab = Lab::open(url);
        lab.wait();
        assert_eq!(lab.session().places_clients(), places, "{url}");
    }
}

#[test]
fn a_cut_also_places_a_client_that_the_stage_had_no_room_for_and_new_ones_after_a_reload() {
    let mut lab = Lab::led("five");
    lab.send(Msg::Act(Action::DrawCut { groups: vec![[1, 2].into()], placements: Vec::new() }));
    lab.run("reload");
    write(&mut lab, None);
    assert!(beside(&lab, 1).is_some());

    let mut lab = Lab::led("five");
    write(&mut lab, None);
    write(&mut lab, None);
    let placements = vec![(Clients::One(K1), NodeId(1))];
    lab.send(Msg::Act(Action::DrawCut { groups: vec![[1, 2].into()], placements }));
    assert_eq!([beside(&lab, 1), beside(&lab, 2)].map(|node| node.is_some()), [true, true]);
}
