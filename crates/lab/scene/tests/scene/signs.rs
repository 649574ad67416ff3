//! Marks that show what the texts say.

use recraft_explain::words::legend::legend;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::NodeId;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Mark;
use recraft_scene::svg::legend_mark;
use recraft_sim::command::Command;

use crate::stage::Stage;

#[test]
fn a_deliberate_mistake_has_a_red_switch_and_its_quorum() {
    let mut stage = Stage::nodes(5);
    let settings = Settings { mistakes: Mistakes::only(Mistake::MajorityOffByOne), ..Settings::default() };
    stage.command(Command::SetSettings { settings });
    stage.command(Command::Timeout { node: NodeId(1) });
    let picture = stage.picture();
    assert_eq!(crate::ballots::sentences(&picture), ["1 vote, needs 2"]);
    assert!(picture.marks.iter().any(|mark| matches!(mark, Mark::Switch { .. })));
    assert!(picture.words().any(|words| words.text.contains("more than half")));
}

#[test]
fn every_mark_of_the_legend_can_be_drawn() {
    for item in legend() {
        for theme in [Theme::Light, Theme::Dark] {
            let drawn = legend_mark(item.mark, 250, theme, 40.0);
            assert!(drawn.contains("<path") && !drawn.contains("NaN"), "{}", item.title);
        }
    }
}
