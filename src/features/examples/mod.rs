//! The page Examples: the scenarios and the ready experiments on their shelves. Each shelf leads with its four best runs.

pub mod view;

use std::rc::Rc;

use recraft_i18n::t;
use recraft_scenario::library::{Entry, Shelf};

use crate::activity::Activity;
use crate::msg::{Dialog, Msg};
use crate::page::library::{Library, scenario, scenarios};

/// What a shelf has. Experiments have no [`Shelf`], because they load on request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Scenarios(Shelf),
    Experiments,
}

/// The name of a leading run, and the step that its thumbnail shows.
type Lead = (&'static str, usize);

/// The shelves in their order. The chapters are missing, because Learn has them.
pub const SHELVES: [(Topic, [Lead; 4]); 9] = [
    (
        Topic::Scenarios(Shelf::Raft),
        [("election", 9), ("a-client-on-each-side", 4), ("figure-7", 6), ("figure-8", 6)],
    ),
    (
        Topic::Scenarios(Shelf::Famous),
        [("raft-liveness-2020", 5), ("redis-raft-2020", 5), ("etcd-stale-read-2014", 3), ("nats-2025", 4)],
    ),
    (
        Topic::Scenarios(Shelf::Splits),
        [
            ("why-a-split-is-hard", 3),
            ("split-leader-dies-after-joint", 2),
            ("why-an-epoch", 2),
            ("figure-3", 7),
        ],
    ),
    (
        Topic::Scenarios(Shelf::Merges),
        [
            ("merge", 1),
            ("why-a-merge-needs-promises", 5),
            ("merge-coordinator-dies-after-decision", 2),
            ("why-no-manager", 3),
        ],
    ),
    (
        Topic::Scenarios(Shelf::Members),
        [
            ("figure-1-recraft", 4),
            ("figure-1-joint", 2),
            ("figure-1-one-at-a-time", 2),
            ("single-server-change", 5),
        ],
    ),
    (
        Topic::Scenarios(Shelf::Runbooks),
        [
            ("replace-a-server", 2),
            ("lose-a-zone", 3),
            ("recover-a-lost-quorum", 2),
            ("the-old-majority-returns", 3),
        ],
    ),
    (
        Topic::Scenarios(Shelf::Mistakes),
        [
            ("figure-8-mistake", 5),
            ("an-old-value", 2),
            ("a-missing-fsync", 6),
            ("single-server-change-bug", 7),
        ],
    ),
    (
        Topic::Experiments,
        [("1-figure-16", 1), ("5-half-dead-switch", 1), ("6-region-fails", 1), ("8-three-to-five", 1)],
    ),
    (
        Topic::Scenarios(Shelf::Lectures),
        [("hall-election", 6), ("hall-write", 3), ("hall-split", 3), ("hall-merge", 3)],
    ),
];

impl Topic {
    /// The id of its shelf.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Scenarios(Shelf::Start) => "shelf-start",
            Self::Scenarios(Shelf::Famous) => "shelf-famous",
            Self::Scenarios(Shelf::Runbooks) => "shelf-runbooks",
            Self::Scenarios(Shelf::Raft) => "shelf-raft",
            Self::Scenarios(Shelf::Members) => "shelf-members",
            Self::Scenarios(Shelf::Splits) => "shelf-splits",
            Self::Scenarios(Shelf::Merges) => "shelf-merges",
            Self::Scenarios(Shelf::Mistakes) => "shelf-mistakes",
            Self::Scenarios(Shelf::Lectures) => "shelf-lectures",
            Self::Experiments => "shelf-experiments",
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Scenarios(Shelf::Start) => Dialog::Course.title(),
            Self::Scenarios(Shelf::Famous) => t!("Famous failures"),
            Self::Scenarios(Shelf::Runbooks) => t!("Runbooks"),
            Self::Scenarios(Shelf::Raft) => t!("Elections and logs"),
            Self::Scenarios(Shelf::Members) => t!("Membership changes"),
            Self::Scenarios(Shelf::Splits) => t!("Splits"),
            Self::Scenarios(Shelf::Merges) => t!("Merges"),
            Self::Scenarios(Shelf::Mistakes) => t!("Deliberate mistakes"),
            Self::Scenarios(Shelf::Lectures) => t!("Scenes for lectures"),
            Self::Experiments => t!("Experiments"),
        }
    }

    /// Opens Examples at this shelf.
    pub fn opens(self) -> Msg {
        Msg::OpenAt(Dialog::Examples, self.id().into())
    }

    /// There are no experiments until the library has loaded.
    fn entries(self, library: &Library) -> Vec<Rc<Entry>> {
        match self {
            Self::Scenarios(shelf) => {
                scenarios().into_iter().filter(|entry| entry.shelf() == Some(shelf)).collect()
            }
            Self::Experiments => library.experiments().to_vec(),
        }
    }
}

/// Whether a famous failure is on the stage.
pub fn is_famous(activity: &Activity) -> bool {
    let Activity::Library(name) = activity else { return false };
    scenario(name).is_some_and(|entry| entry.shelf() == Some(Shelf::Famous))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use recraft_scene::palette::Theme;
    use recraft_scene::scene::Mark;
    use recraft_scene::svg::svg;
    use recraft_scene::thumbnail::thumbnail;

    use super::*;
    use crate::features::introductions::STORIES;

    #[test]
    fn each_scenario_is_on_a_shelf_or_in_learn() {
        let library = Library::of_project();
        let shelved: Vec<_> = SHELVES.iter().flat_map(|(topic, _)| topic.entries(&library)).collect();
        for entry in scenarios() {
            let is_shelved = shelved.iter().any(|own| own.name() == entry.name());
            assert_ne!(is_shelved, STORIES.contains(&entry.name()), "{}", entry.name());
        }
    }

    #[test]
    fn the_thumbnails_of_a_shelf_differ_and_have_no_small_print() {
        let library = Library::of_project();
        for (topic, leads) in SHELVES {
            let entries = topic.entries(&library);
            let mut pictures = BTreeSet::new();
            for (name, step) in leads {
                let entry = entries.iter().find(|entry| entry.name() == name).expect(name);
                assert!(step <= entry.lesson().script.beats.len().max(1), "{name} has no step {step}");
                let scene = thumbnail(entry.lesson(), step - 1, Theme::Light);
                let is_small =
                    |mark: &Mark| matches!(mark, Mark::Words(_) | Mark::Flight(_) | Mark::Strip(_));
                assert!(!scene.marks.iter().any(is_small), "{name}");
                assert!(pictures.insert(svg(&scene)), "{name} looks like another run");
            }
        }
    }
}
