//! Texts that explain what is under the pointer, and how to use a tool.

use recraft_explain::facts::plain_raft;
use recraft_explain::words::lists::time_in_brief;
use recraft_i18n::t;
use recraft_lesson::Layout;
use recraft_scene::view::Target;
use recraft_session::draft::Draft;

use super::Stage;
use crate::page::Page;

impl Stage {
    /// Explains the badge under the pointer, unless the user is dragging.
    pub fn tip(&self, page: &Page) -> Option<String> {
        if !page.has_run() || self.preview.is_some() || self.hand.is_pressed() {
            return None;
        }
        let Some(Target::Node(node)) = self.hand.hover else { return None };
        let world = page.session.world();
        let at = world.server(node)?.node_or_disk().at();
        if plain_raft(world) {
            return Some(t!("Each election starts a new term.").to_owned());
        }
        Some(t!(
            "{at} means term {term} of epoch {epoch}. Each election starts a new term; each split or merge starts a new epoch.",
            at = time_in_brief(at),
            term = at.term,
            epoch = at.epoch
        ))
    }

    /// How to use the tool that the user has chosen, or how to change what they plan.
    pub fn tip_for_tool(&self, page: &Page) -> Option<&str> {
        match page.session.draft() {
            Some(Draft::Split(_)) if page.layout() != Layout::Ring => {
                Some(t!("Click a node to move it to the other cluster."))
            }
            Some(Draft::Split(_)) => {
                Some(t!("Click a node to move it to the other cluster. Drag the letter to move the border."))
            }
            Some(Draft::Merge(_)) => Some(t!("The clusters become one, with all their keys.")),
            None if self.hand.cutting => Some(t!(
                "Draw a line through a cluster, or from node to node. With the keyboard, Partition under Details does the same."
            )),
            None => None,
        }
    }
}
