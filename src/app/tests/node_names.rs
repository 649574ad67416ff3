//! With the line `names`, no text calls a node by its number.

use recraft_lesson::{Shown, pieces};
use recraft_protocol::types::NodeId;
use recraft_scene::compose::still;
use recraft_scene::svg::svg;
use recraft_scene::view::{BoardView, View};
use recraft_session::{Action, Preset, Selection, Session};
use recraft_sim::command::Command;
use recraft_soak as soak;

use crate::app::panels::Panels;
use crate::msg::Tab;
use crate::page::library::scenarios;

/// The words before each number of a node.
fn before_numbers(text: &str) -> Vec<String> {
    let pieces = pieces(text, &[]);
    let found = pieces.windows(2).filter(|pair| matches!(pair[1].names, Some(Shown::Node(_))));
    found.filter_map(|pair| pair[0].text.rsplit(['"', '>']).next()).map(str::to_owned).collect()
}

#[test]
#[ignore = "slow"]
fn panels_and_pictures_of_the_library_have_only_names() {
    for entry in scenarios().iter().step_by(soak::step(5)) {
        // A load writes keys that look like nodes, and these must stay as they are.
        if entry.run().commands.iter().any(|timed| matches!(timed.command, Command::Load { .. })) {
            continue;
        }
        let mut session = Session::new(Preset::Five, 1);
        let mut run = entry.run().clone();
        run.setup.names = (1..=100).map(|nth| (NodeId(nth), format!("s{nth}"))).collect();
        session.load(run, entry.run().last_command_us() + 20_000);
        session.act(Action::Select(Some(Selection::Node(NodeId(1)))));
        let mut text = String::new();
        for tab in [Tab::SpaceTime, Tab::Charts, Tab::Quorums, Tab::Data, Tab::Checks] {
            text += &format!("{:?}", Panels::of(&mut session, &[tab]));
        }
        for board in [None, Some(BoardView::default())] {
            text += &svg(&still(session.world(), &View { board, ..View::sized(1200.0, 600.0) }));
        }
        assert_eq!(before_numbers(&text), Vec::<String>::new(), "{}", entry.name());
    }
}
