//! The controls for a task that do not belong to an item on the stage: reading and writing keys, and the network.
//! Where there is no inspector, they also include those of the selected node.

use recraft_i18n::NodeNames;
use recraft_i18n::t;
use recraft_scenario::task::ActionKind;
use recraft_session::TaskCard;
use yew::prelude::*;

use crate::features::inspector::cards::{Inspected, StartCard};
use crate::features::inspector::view::key_form::key_form;
use crate::features::inspector::view::network::{Partition, PartitionProps};
use crate::features::inspector::view::parts::{action_grid, folded, rare_actions, titled};
use crate::msg::Msg;
use crate::ui::element::{Element, component, div, p};

/// The controls while nothing is selected.
pub fn tools(task: &TaskCard, card: &StartCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let asks = task.allows(ActionKind::Write) || task.allows(ActionKind::Read);
    div("card task-tools")
        .child(p("dim small").child(t!("Select a node or a message on the stage to act on it.")))
        .child(asks.then(|| titled(t!("Read or write a key")).child(key_form(0, &card.asking, on))))
        .child(action_grid(card.acts.iter().filter(|act| act.id == "heal"), on))
        .child((!card.cut && task.allows(ActionKind::Partition)).then(|| {
            component::<Partition>(PartitionProps {
                nodes: card.nodes.clone(),
                names: names.clone(),
                on: on.clone(),
            })
        }))
}

/// The controls where there is no inspector.
pub fn all_tools(task: &TaskCard, inspected: &Inspected, on: &Callback<Msg>, names: &NodeNames) -> Html {
    match inspected {
        Inspected::Nothing(card) => tools(task, card, on, names).into(),
        Inspected::Node(card) => div("card task-tools")
            .child(p("dim small").child(names.of(card.id)))
            .child(action_grid(card.acts.iter().filter(|act| !act.is_rare), on))
            .child(folded("more-acts", t!("More"), None).child(rare_actions(card.acts.iter(), on)))
            .into(),
        _ => Html::default(),
    }
}
