//! A pin in the user's hand. Each position is tried on a copy, so the run changes only when the pin is dropped.

use std::ops::Range;

use recraft_explain::now::Now;
use recraft_explain::words::steps::beginning;
use recraft_history::History;
use recraft_history::edit::{Edit, EditError, Editor, PinId};
use recraft_i18n::NodeNames;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::NamedPin;
use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use super::companions::with_companions;
use super::words::named;
use super::{Pins, RunLanes};

pub(super) struct HeldPin {
    id: PinId,
    editor: Editor,
    /// How far each position is played.
    until_us: u64,
    targets: Vec<SnapTarget>,
    trial: Option<Trial>,
}

/// The beginning of a step, to which a pin snaps.
pub struct SnapTarget {
    pub at_us: u64,
    /// For example, "when J is committed".
    pub words: String,
}

/// The run with the pin where it is held.
pub struct Trial {
    pub edit: Edit,
    pub world: World,
    pub headline: Now,
    pub tracks: Tracks,
    pub pins: Vec<NamedPin>,
}

impl HeldPin {
    pub(super) fn new(id: PinId, time: &Range<u64>, lanes: RunLanes<'_>) -> Result<Self, EditError> {
        if !lanes.pin(id).ok_or(EditError::UnknownPin(id))?.pin.can_move() {
            return Err(EditError::TiedToMessage);
        }
        let editor = lanes.history.editor()?;
        let targets = snap_targets(&editor, id, time, lanes.names())?;
        Ok(Self { id, editor, until_us: time.end, targets, trial: None })
    }
}

impl Pins {
    pub(crate) const fn is_one_held(&self) -> bool {
        self.held.is_some()
    }

    /// A replay has finished during the drag. From now on, the pin is tried in the changed run.
    pub(crate) fn renew_held(&mut self, history: &History) {
        let Some(held) = &mut self.held else { return };
        let Ok(editor) = history.editor() else { return };
        held.editor = editor;
        if let Some(Trial { edit: Edit::Move { at_us, node, .. }, .. }) = held.trial.take() {
            self.hold_at(at_us, node);
        }
    }

    /// Tries the held pin at another time or node. If that is not possible, it stays where it was.
    pub fn hold_at(&mut self, at_us: u64, node: Option<NodeId>) {
        let Some(held) = &mut self.held else { return };
        let edit = Edit::Move { pin: held.id, at_us, node };
        if held.trial.as_ref().is_some_and(|trial| trial.edit == edit) {
            return;
        }
        if let Ok(outlook) = held.editor.outlook(&with_companions(&edit, held.editor.pins()), held.until_us) {
            let pins = named(&outlook.pins, outlook.world.names());
            let headline = Now::of(&outlook.world);
            held.trial = Some(Trial { edit, world: outlook.world, headline, tracks: outlook.tracks, pins });
        }
    }

    /// Ends the drag without changing the run. Returns the edit that puts the pin where it was held.
    pub fn let_go(&mut self) -> Option<Edit> {
        Some(self.held.take()?.trial?.edit)
    }

    pub fn snap_targets(&self) -> &[SnapTarget] {
        self.held.as_ref().map_or(&[], |held| &held.targets)
    }

    pub fn trial(&self) -> Option<&Trial> {
        self.held.as_ref()?.trial.as_ref()
    }
}

/// The steps of the run without this pin. Wherever the pin goes, these are the steps before it.
pub(super) fn snap_targets(
    editor: &Editor,
    id: PinId,
    time: &Range<u64>,
    names: &NodeNames,
) -> Result<Vec<SnapTarget>, EditError> {
    let tracks = editor
        .outlook(&with_companions(&Edit::Switch { pin: id, on: false }, editor.pins()), time.end)?
        .tracks;
    let time = time.start..time.end.min(tracks.end_us());
    let mut targets = Vec::new();
    for record in tracks.lineage().iter() {
        let mut previous = None;
        for step in tracks.steps(record.cluster, &time) {
            // At the same time, the pin could come before the command that begins the step.
            let follows_command = editor.pins().iter().any(|pin| pin.at_us == step.from_us && pin.id > id);
            if step.from_us > time.start {
                let at_us = step.from_us + u64::from(follows_command);
                targets.push(SnapTarget { at_us, words: beginning(previous, step.value, names) });
            }
            previous = Some(step.value);
        }
    }
    Ok(targets)
}
