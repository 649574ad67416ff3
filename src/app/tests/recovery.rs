//! A forced recovery in the Sandbox.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_session::{Action, Selection, Travel};

use super::lab::Lab;
use crate::msg::Msg;

#[test]
fn the_editor_names_the_lost_writes_before_the_recovery_and_a_reload_keeps_the_result() {
    let mut lab = Lab::with_scenario(
        "recraft scenario 1\nnodes 3\nn1 times out\nuntil everything is settled\ncrash n3
        k1 puts x = 2\nuntil k1 is answered\ncrash n1 n2\nafter 50ms\nrestart n3",
    );
    lab.run("#sandbox-button");
    lab.play_for_ms(1_000);
    lab.send(Msg::Act(Action::Select(Some(Selection::Cluster(ClusterId(1))))));
    lab.run("#open-recovery");
    for (toggled, forecast) in [
        (2, "No confirmed write will be lost."),
        (2, "1 confirmed write will be lost: x = 2."),
        (3, "A cluster needs a member"),
        (3, "1 confirmed write will be lost: x = 2."),
    ] {
        lab.send(Msg::Act(Action::ToggleSurvivor(NodeId(toggled))));
        let text = lab.text("recovery-forecast");
        assert!(text.starts_with(forecast), "{text}");
    }
    let before = lab.session().run();
    lab.run("#recover");
    // A second click can come before the button is gone.
    lab.send(Msg::Act(Action::Recover(ClusterId(1), [NodeId(3)].into_iter().collect())));
    assert!(lab.session().world().checks().first_violation().is_some());
    lab.send(Msg::Act(Action::Travel(Travel::Undo)));
    assert_eq!(lab.session().run(), before, "one undo takes the whole recovery back");
    lab.send(Msg::Act(Action::Travel(Travel::Redo)));
    assert_eq!(lab.text("recovery-editor"), "");
    lab.play_for_ms(1_000);
    lab.run("reload");
    let world = lab.session().world();
    assert!(world.can_commit(NodeId(3)));
    assert!(world.checks().first_violation().unwrap().what.is_about_recovery());
}
