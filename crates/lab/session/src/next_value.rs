//! The value that an offered write has. It is a colour, so that you see it on the stage.

use recraft_scenario::model::{Condition, NodeFact};

use super::Session;

const COLOURS: [&str; 6] = ["red", "green", "blue", "yellow", "orange", "purple"];

/// The first colour of a key. Each fruit begins with its usual one.
fn first(key: &str) -> usize {
    let usual = match key {
        "kiwi" => "green",
        "plum" => "blue",
        "banana" => "yellow",
        "quince" => "orange",
        _ => "red",
    };
    COLOURS.iter().position(|colour| *colour == usual).unwrap_or(0)
}

/// The value that a condition asks for.
pub(crate) fn asked_for<'a>(condition: &'a Condition, wanted: &str) -> Option<&'a String> {
    match condition {
        Condition::Key { key, value, .. } | Condition::Node { fact: NodeFact::Key { key, value }, .. }
            if key == wanted =>
        {
            value.as_ref()
        }
        Condition::All(parts) | Condition::Any(parts) => {
            parts.iter().find_map(|part| asked_for(part, wanted))
        }
        _ => None,
    }
}

impl Session {
    /// The next value for this key: the one that the task asks for, or else another colour than before.
    pub fn next_value(&self, key: &str) -> String {
        let goal = self.next_goal().and_then(|goal| asked_for(&goal.condition, key)).cloned();
        goal.unwrap_or_else(|| {
            COLOURS[(first(key) + self.own_requests() as usize) % COLOURS.len()].to_owned()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Preset};

    #[test]
    fn offered_values_are_colours_that_change() {
        let mut session = Session::new(Preset::Five, 7);
        assert_eq!((session.next_value("apple"), session.next_value("plum")), ("red".into(), "blue".into()));
        session.act(Action::Write { key: "apple".into(), value: "red".into(), at: None });
        assert_eq!(session.next_value("apple"), "green");
    }
}
