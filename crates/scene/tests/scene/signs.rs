//! Marks that show what the texts say.

use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::NodeId;
use recraft_scene::palette::Theme;
use recraft_scene::scene::{Face, Mark};
use recraft_scene::svg::legend_mark;
use recraft_sim::command::Command;
use recraft_telling::words::legend::legend;

use crate::stage::Stage;

#[test]
fn a_deliberate_mistake_has_a_red_switch_and_its_quorum() {
    let mut stage = Stage::nodes(5);
    let settings = Settings { mistakes: Mistakes::only(Mistake::MajorityOffByOne), ..Settings::default() };
    stage.command(Command::SetSettings { settings });
    stage.command(Command::Timeout { node: NodeId(1) });
    let counts = |face| matches!(face, Face::Candidate { needed: 2, .. });
    let picture = stage.picture();
    assert!(picture.nodes().any(|node| counts(node.face)));
    assert!(picture.marks.iter().any(|mark| matches!(mark, Mark::Switch(..))));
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

#[test]
fn long_logs_of_neighbours_leave_room_for_their_dots() {
    let mut stage = Stage::of(Preset::FiveByFive.run(1).setup);
    stage.command(Command::Load { clients: 20, pause_us: 10_000 });
    stage.run_ms(3_000);
    (stage.view.width, stage.view.height) = (1440.0, 560.0);
    let picture = stage.picture();
    let row = |strip: &Strip| Some((strip.y, strip.h, *strip.cells.first()?, *strip.cells.last()?));
    let rows: Vec<_> = picture.strips().filter_map(row).collect();
    assert!(rows.len() == 25 && rows.iter().all(|(_, _, first, _)| first.index > 1));
    for (y, height, first, _) in &rows {
        let beside =
            rows.iter().filter(|(other, _, _, last)| (other - y).abs() < *height && last.x < first.x);
        let gap = beside.map(|(.., last)| first.x - last.x - last.w).fold(f32::MAX, f32::min);
        assert!(gap >= 0.9 * height, "{gap} beside cells of {height}");
    }
}
