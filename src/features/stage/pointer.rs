//! Turns the gestures of a mouse or a finger on the stage into actions of the session.

use recraft_explain::node_log::NodeLog;
use recraft_lesson::Spot;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_scene::cutting::Landing;
use recraft_scene::geometry::Point;
use recraft_scene::hand::{Gesture, Phase, Pointer, Pull};
use recraft_scene::hit::{crown_at, is_manager_at, key_at, link_at, log_cell_at};
use recraft_scene::scene::CellKind;
use recraft_scene::view::Target;
use recraft_session::draft::{Draft, Redraft};
use recraft_session::{Action, MoveStep};
use recraft_sim::command::Command;
use recraft_sim::flight::{Flight, FlightId};
use recraft_sim::world::World;

use super::Stage;
use crate::msg::{Msg, StartLogsMsg};
use crate::page::Page;

/// After the last press of a move, another one within this time is its second half. It must not open the card of a node.
const DOUBLE_PRESS_MS: f64 = 400.0;

/// A drag delays a message at least for so many microseconds.
const DELAY_US_MIN: f32 = 1000.0;

/// What a pointer event has changed.
pub enum Change {
    Nothing,
    /// Only the view of the run. The panels stay the same.
    View,
    Run,
}

impl Change {
    const fn of_view(changed: bool) -> Self {
        if changed { Self::View } else { Self::Nothing }
    }
}

impl Stage {
    pub fn point(&mut self, phase: Phase, pointer: Pointer, page: &mut Page) -> Change {
        let pointer = Pointer { at: self.in_scene(pointer.at, page), ..pointer };
        let takes_presses = page.takes_presses() && self.preview.is_none();
        let is_second_press = page.pressed_ms.is_some_and(|ms| pointer.at_ms - ms < DOUBLE_PRESS_MS);
        if phase == Phase::Down && is_second_press && !takes_presses {
            return Change::Nothing;
        }
        // In a move, a line needs no scissors.
        let pointer =
            Pointer { shift: pointer.shift || (takes_presses && page.session.takes_lines()), ..pointer };
        let was_whole = self.hand.camera.is_whole();
        if phase == Phase::Down {
            self.border_began_at = None;
        }
        let Some(gesture) = self.hand.point(phase, pointer, &self.scene) else { return Change::Nothing };
        page.frames.request();
        if takes_presses && let Some(change) = self.point_in_move(gesture, page) {
            return change;
        }
        let cell = self.scene.cell_at(pointer.at).map(|cell| cell.kind);
        if let Gesture::Select(_) = gesture
            && let Some(CellKind::Fold { unfolds }) = cell
        {
            self.unfolded = Some(unfolds);
            return Change::View;
        }
        if !page.has_run() || self.preview.is_some() {
            // In a log and in the editor of logs, nothing can be moved or cut.
            return match gesture {
                Gesture::Select(Some(Target::Node(node))) if self.preview.is_some() => {
                    page.on.emit(Msg::StartLogs(StartLogsMsg::Crown(node)));
                    Change::Nothing
                }
                Gesture::Select(_) if self.preview.is_some() => Change::Nothing,
                Gesture::Select(target) => {
                    page.act(Action::Select(target));
                    Change::Run
                }
                Gesture::Hover(_) => Change::View,
                _ => Change::of_view(was_whole != self.hand.camera.is_whole()),
            };
        }
        match gesture {
            Gesture::Hover(_) => return Change::View,
            Gesture::Look(camera) => return Change::of_view(was_whole != camera.is_whole()),
            Gesture::Seen => return Change::of_view(phase != Phase::Move),
            Gesture::Select(_) if is_manager_at(&self.scene, pointer.at) => switch_manager(page),
            Gesture::Select(_)
                if page.session.has_pins()
                    && page.session.draft().is_none()
                    && let Some(leader) = crown_at(&self.scene, pointer.at) =>
            {
                page.act(Action::Select(Some(Target::Node(leader))));
                page.on.emit(Msg::ExplainCrown(leader));
            }
            Gesture::Select(target) => match key_at(&self.scene, pointer.at) {
                Some(key) if page.session.draft().is_none() => self.motion.choose_key(key),
                _ => {
                    let item = self.detail_at(pointer.at, target, page).or(target);
                    // The card of a link has its own buttons to cut it.
                    if matches!(item, Some(Target::Link(..))) {
                        self.hand.cutting = false;
                    }
                    select(item, page);
                }
            },
            Gesture::Border(border, by) => self.move_border(border, by, page),
            Gesture::Merge(one, other) => {
                page.act(Action::Plan(Draft::merge(one, Some(other), page.session.world())));
            }
            Gesture::Catch(flight) => {
                catch(flight, page);
                page.act(Action::Select(Some(Target::Flight(flight))));
            }
            Gesture::Take(flight) => self.holds_for_drag = catch(flight, page),
            Gesture::Let(flight, pull) => self.let_go(flight, pull, page),
            Gesture::Divide(from, to) => self.divide((from, to), page),
            Gesture::Put(node, at) => self.put_node(node, at, page),
            Gesture::PutClient(client, at) => self.put_client(client, at, page),
            Gesture::Link(from, to) => self.toggle_link(from, to, page),
        }
        Change::Run
    }

    /// The targets of a move are buttons on top of the stage, so most presses that arrive here are misses. `None` if the gesture
    /// means the same as outside a move.
    fn point_in_move(&mut self, gesture: Gesture, page: &mut Page) -> Option<Change> {
        let step = match gesture {
            // The first screen has no zoom, and shows no details.
            Gesture::Look(_) | Gesture::Hover(_) if page.is_first_screen() => {
                self.show_whole();
                self.hand.hover = None;
                return Some(Change::Nothing);
            }
            Gesture::Look(_) | Gesture::Hover(_) | Gesture::Seen => return None,
            // The scissors of a wide page lead out of the story.
            Gesture::Divide(..) | Gesture::Link(..) if !page.session.takes_lines() => return None,
            Gesture::Divide(from, to) => {
                self.hand.cutting = false;
                self.side_beyond((from, to), page.session.world()).map_or(MoveStep::Miss, MoveStep::Cut)
            }
            Gesture::Select(Some(Target::Node(node))) => MoveStep::Press(Spot::Node(node)),
            // A message can fly faster than its button follows.
            Gesture::Catch(flight) => MoveStep::Press(Spot::Message(flight)),
            Gesture::Take(_) => return Some(Change::Nothing),
            _ => MoveStep::Miss,
        };
        page.on.emit(Msg::Act(Action::Move(step)));
        Some(Change::Run)
    }

    /// The entry or the link at this point of a ring. Outside the Sandbox, a click there means the node or the cluster.
    fn detail_at(&self, at: Point, target: Option<Target>, page: &Page) -> Option<Target> {
        if !page.session.has_pins() || page.session.draft().is_some() {
            return None;
        }
        if matches!(target, None | Some(Target::Cluster(_))) {
            return link_at(&self.scene, at).map(|(one, other)| Target::Link(one, other));
        }
        let world = page.session.world();
        let (node, index) = log_cell_at(&self.scene, at)?;
        let node = world.server(node)?.node_or_disk();
        let found = NodeLog::of(node.durable()).at(index)?;
        Some(Target::Entry(found.cluster, found.entry.id))
    }

    /// The nodes on the smaller side of a line. `None` if it does not go between any nodes.
    fn side_beyond(&self, line: (Point, Point), world: &World) -> Option<NodeSet> {
        let one = self.motion.beyond(line);
        let other = world.everyone().without(&one);
        let smaller = if one.len() <= other.len() { one } else { other };
        if smaller.is_empty() { None } else { Some(smaller) }
    }

    /// Cancels the current drag. Returns whether there was one.
    pub fn give_up(&mut self, page: &mut Page) -> bool {
        let was_pressed = self.hand.is_pressed();
        if let Some(Gesture::Let(flight, pull)) = self.hand.give_up() {
            self.let_go(flight, pull, page);
        }
        page.frames.request();
        was_pressed
    }

    /// The user has dragged a node: to another part of a planned split, or else to another side of a partition.
    fn put_node(&mut self, node: NodeId, at: Point, page: &mut Page) {
        if plans_split(page, node) {
            if let (Landing::With(other), _) = self.motion.dropped(None, node, at) {
                page.act(Action::Redraft(Redraft::Join(node, other)));
            }
            return;
        }
        let partition = page.session.world().partition();
        if let (_, Some(groups)) = self.motion.dropped(partition, node, at) {
            give(page, Command::Partition { groups });
        }
    }

    /// The user has dragged a client towards a node.
    fn put_client(&self, client: ClientId, at: Point, page: &Page) {
        let placements = page.session.world().placements();
        let beside = self.motion.dropped_client(client, at);
        if beside.is_some() && beside != placements.beside(client) {
            give(page, Command::PlaceClients { clients: placements.group_of(client), beside });
        }
    }

    /// The user has dragged a message.
    fn let_go(&mut self, flight: FlightId, pull: Pull, page: &mut Page) {
        let was_held_for_drag = std::mem::take(&mut self.holds_for_drag);
        let Some(dragged) = page.session.world().flight(flight) else { return };
        let is_held = dragged.is_held();
        let way_us = dragged.way_us();
        match pull {
            Pull::Nothing if was_held_for_drag => give(page, Command::Deliver { flight, up_to: None }),
            Pull::Nothing => {}
            Pull::Drop => give(page, Command::Drop { flight }),
            Pull::Arrive => give(page, Command::Arrive { flight }),
            Pull::Delay(share) => {
                // The user wants it to arrive later, so it must not stay on hold.
                if is_held {
                    give(page, Command::Deliver { flight, up_to: None });
                }
                let by_us = (way_us as f32 * share).max(DELAY_US_MIN) as u64;
                give(page, Command::Delay { flight, by_us });
            }
        }
        page.session.act(Action::Select(Some(Target::Flight(flight))));
        page.turn_to_selection();
    }

    /// `by` is the whole way since the drag began, so it counts from the key that the border had then.
    fn move_border(&mut self, border: usize, by: f32, page: &mut Page) {
        let Some(Draft::Split(draft)) = page.session.draft() else { return };
        let present_key = || draft.cuts().get(border).cloned().unwrap_or_default();
        let from = self.border_began_at.get_or_insert_with(present_key).clone();
        page.act(Action::Redraft(Redraft::Shift(border, from, by)));
    }
}

/// Whether the user plans to split the cluster of this node.
fn plans_split(page: &Page, node: NodeId) -> bool {
    matches!(page.session.draft(), Some(Draft::Split(draft)) if draft.homes().any(|(member, _)| member == node))
}

/// Selects an item. While the user plans a split, a click on a node moves the node to the next cluster.
fn select(target: Option<Target>, page: &mut Page) {
    match target {
        Some(Target::Node(node)) if plans_split(page, node) => {
            page.act(Action::Redraft(Redraft::SendOn(node)));
        }
        // A click beside the nodes must not lose what the user has planned.
        None | Some(Target::Cluster(_)) if page.session.draft().is_some() => {}
        target => page.act(Action::Select(target)),
    }
}

fn switch_manager(page: &mut Page) {
    let is_up = page.session.world().manager().is_up();
    give(page, if is_up { Command::CrashManager } else { Command::RestartManager });
}

/// The selected message, if the user can drag it now: it is on hold, or time is paused.
pub(super) fn within_reach(page: &Page) -> Option<&Flight> {
    let Some(Target::Flight(id)) = page.session.selected_on_stage() else { return None };
    let world = page.session.world();
    let flight = world.flight(id)?;
    let flies = flight.settles_us() > world.now_us();
    (flies && (flight.is_held() || !page.session.playback().is_moving())).then_some(flight)
}

/// Holds a message while time passes, so that the user can drag it. Returns whether it was put on hold
/// now.
fn catch(flight: FlightId, page: &mut Page) -> bool {
    let free = page.session.world().flight(flight).is_some_and(|flight| !flight.is_held());
    let catches = free && page.session.playback().is_moving();
    if catches {
        give(page, Command::Catch { flight });
    }
    catches
}

fn give(page: &Page, command: Command) {
    page.on.emit(Msg::Act(Action::Do(command)));
}
