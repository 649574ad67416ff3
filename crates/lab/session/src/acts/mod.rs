//! What you can do to a run: one table for nodes, one for clusters, one for messages, one for links, and one for the whole run.
//!
//! The buttons, the offers, the search, the keyboard, the help and the tasks read these tables. So an act
//! has the same words, the same key and the same conditions everywhere.
//!
//! # Add a button that changes the run
//!
//! Add an [`Entry`] with its ID, text, action and key to one of the tables. If its command would fail, the button is
//! disabled and shows why; `unless` adds other reasons to disable it. `src/features/offers/model.rs` selects the
//! buttons shown below the stage.

pub mod client;
pub mod cluster;
pub mod link;
mod message;
pub mod node;
pub mod region;
mod run;
#[cfg(test)]
mod tests;

use recraft_i18n::t;

use super::{Action, Selection, Session};

pub use run::{LOAD_CLIENTS, LOAD_PAUSE_US};

/// An act in a table.
pub struct Entry<Item: 'static> {
    /// The id of its button.
    id: &'static str,
    key: Option<Key>,
    /// What it does to this item now. `None` if it would make no sense. If it is only impossible, it says why.
    act: fn(&Session, Item) -> Option<Act>,
}

const fn entry<Item>(
    id: &'static str,
    key: Option<Key>,
    act: fn(&Session, Item) -> Option<Act>,
) -> Entry<Item> {
    Entry { id, key, act }
}

/// The key of an act while its item is selected, and what the help says about it.
type Key = (char, fn() -> &'static str);

/// An act, in words for this moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Act {
    pub id: &'static str,
    pub key: Option<char>,
    /// On a button next to the item's name: “Crash”.
    pub name: String,
    /// Everywhere else: “Crash n3”.
    pub title: String,
    /// What you will see.
    pub about: String,
    /// Whether its button is in a folded section of its card.
    pub is_rare: bool,
    /// What it does, or why this is impossible now.
    pub does: Result<Action, String>,
}

impl Act {
    pub fn new(title: impl Into<String>, about: impl Into<String>, does: Action) -> Self {
        let title = title.into();
        let name = title.clone();
        let about = about.into();
        Self { id: "", key: None, name, title, about, is_rare: false, does: Ok(does) }
    }

    /// With a short name for its button.
    fn named(self, name: &str) -> Self {
        Self { name: name.into(), ..self }
    }

    fn rare(self) -> Self {
        Self { is_rare: true, ..self }
    }

    /// Makes it impossible if there is a reason.
    pub fn unless(self, why_not: Option<impl Into<String>>) -> Self {
        match why_not {
            Some(why_not) => Self { does: Err(why_not.into()), ..self },
            None => self,
        }
    }

    pub const fn is_possible(&self) -> bool {
        self.does.is_ok()
    }
}

impl Session {
    /// What you can do to an item, or to the whole run.
    pub fn acts(&self, item: Option<Selection>) -> Vec<Act> {
        self.unchecked(item).into_iter().map(|act| self.checked(act)).collect()
    }

    /// One of these acts, by its id.
    pub fn act_on(&self, item: Option<Selection>, id: &str) -> Option<Act> {
        // Only this one is checked, because a check may try the command on a copy of the world.
        self.unchecked(item).into_iter().find(|act| act.id == id).map(|act| self.checked(act))
    }

    fn unchecked(&self, item: Option<Selection>) -> Vec<Act> {
        match item {
            None => self.look_up(&run::ACTS, ()),
            Some(Selection::Node(node)) => self.look_up(&node::ACTS, node),
            Some(Selection::Cluster(cluster)) => self.look_up(&cluster::ACTS, cluster),
            Some(Selection::Flight(flight)) => self.look_up(&message::ACTS, flight),
            Some(Selection::Link(one, other)) => self.look_up(&link::ACTS, (one, other)),
            Some(Selection::Client(_) | Selection::Entry(..) | Selection::Event(_)) => Vec::new(),
        }
    }

    fn look_up<Item: Copy>(&self, table: &[Entry<Item>], item: Item) -> Vec<Act> {
        let now = |entry: &Entry<Item>| {
            let act = (entry.act)(self, item)?;
            Some(Act { id: entry.id, key: entry.key.map(|(key, _)| key), ..act })
        };
        table.iter().filter_map(now).collect()
    }

    /// The same act, but impossible if the run or the task on the stage does not allow it now.
    pub fn checked(&self, act: Act) -> Act {
        let why_not = act.does.as_ref().ok().and_then(|action| self.refusal(action));
        act.unless(why_not)
    }

    /// What a key does to the selected item, or what to select first. `None` if no act has this key.
    pub fn act_of_key(&self, key: char) -> Option<Result<Action, String>> {
        keys().find(|(own, _)| *own == key)?;
        let act = self.acts(self.selection()).into_iter().find(|act| act.key == Some(key));
        let is_for_messages = message::ACTS.iter().filter_map(|entry| entry.key).any(|(own, _)| own == key);
        Some(act.map_or_else(
            || {
                Err(if is_for_messages {
                    t!("Select a message first: click one on the stage.").into()
                } else {
                    t!("Select a node first: click one on the stage, or press its number.").into()
                })
            },
            |act| act.does,
        ))
    }
}

/// The keys of all acts, with their descriptions for the help.
pub fn keys() -> impl Iterator<Item = (char, &'static str)> {
    let nodes = node::ACTS.iter().filter_map(|entry| entry.key);
    let messages = message::ACTS.iter().filter_map(|entry| entry.key);
    nodes.chain(messages).map(|(key, about)| (key, about()))
}
