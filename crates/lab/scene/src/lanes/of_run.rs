//! Fills the rows from the tracks and the pins of a run.

use std::ops::Range;

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::{all_of, duration};
use recraft_explain::words::steps::{short_step_name, step_name};
use recraft_history::Note;
use recraft_history::edit::Pin;
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_sim::command::{Command, CommandKind};
use recraft_sim::downtime::Downtime;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::{Bid, Ending, Goal, Span, Status, StepName, Tracks};

use super::{Bar, Fill, LETTERS, Lane, PinKey, PinMark, PinState, Row, Sign};
use crate::kin::Kin;
use crate::text::clip;

/// With more nodes, the lanes fold into clusters.
pub const NODES_MAX: usize = 9;
const LABEL_PX_MAX: f32 = 220.0;
const NOTE_PX_MAX: f32 = 140.0;

/// How far the lanes are unfolded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    #[default]
    Steps,
    Clusters,
    Nodes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedPin {
    pub pin: Pin,
    /// What the pin shows, such as "crash".
    pub label: String,
    /// The whole command, such as "crash n1".
    pub title: String,
    /// Whether another pin stands for it, as that of a forced recovery does for the crashes and restarts of its survivors.
    pub is_hidden: bool,
}

/// A run, as far as the lanes may show it.
pub struct Source<'a> {
    pub tracks: &'a Tracks,
    pub pins: &'a [NamedPin],
    pub names: &'a NodeNames,
    pub played_us: u64,
    /// Nothing from this time on is shown.
    pub end_us: u64,
}

impl Source<'_> {
    /// The rows for a part of the run.
    pub fn rows(&self, detail: Detail, time: &Range<u64>) -> Vec<Row> {
        let part = self.part(detail, time);
        let mut rows = if detail == Detail::Steps { vec![part.row_of_steps()] } else { part.lanes(time) };
        if let Some(first) = rows.first_mut() {
            first
                .signs
                .extend(self.tracks.violations(&part.time).into_iter().map(|at_us| (at_us, Sign::Violation)));
        }
        for row in &mut rows {
            row.played_us = self.played_us;
            row.end_us = self.end_us;
        }
        rows
    }

    /// The lane of the downtime alone.
    #[must_use]
    pub fn row_of_downtime(&self, time: &Range<u64>) -> Row {
        Row {
            played_us: self.played_us,
            end_us: self.end_us,
            ..self.part(Detail::Steps, time).row_of_downtime()
        }
    }

    fn part(&self, detail: Detail, time: &Range<u64>) -> Part<'_> {
        Part {
            source: self,
            time: time.start..time.end.min(self.end_us),
            kin: Kin::of_all(self.tracks.lineage()),
            is_folded: detail == Detail::Clusters || self.tracks.nodes().len() > NODES_MAX,
        }
    }
}

struct Part<'a> {
    source: &'a Source<'a>,
    time: Range<u64>,
    kin: Table<ClusterId, Kin>,
    is_folded: bool,
}

impl Part<'_> {
    fn lanes(&self, time_of_pins: &Range<u64>) -> Vec<Row> {
        let Source { tracks, pins, .. } = self.source;
        let mut rows = Vec::new();
        if self.is_folded {
            rows.extend(self.clusters().map(|record| self.lane_of_cluster(record)));
            rows.push(self.row_of_downtime());
        } else {
            rows.extend([self.row_of_steps(), self.row_of_downtime()]);
            rows.extend(tracks.nodes().map(|node| self.lane_of_node(node)));
        }
        let clients: SmallSet<ClientId> = pins.iter().filter_map(|named| client_of(&named.pin)).collect();
        rows.extend(clients.iter().map(|&client| self.lane_of_client(client)));

        let mut network = Row::new(Lane::Network, t!("Network").into());
        let mut settings = Row::new(Lane::Settings, t!(in "lane": "Settings").into());
        for named in pins.iter().filter(|named| !named.is_hidden && time_of_pins.contains(&named.pin.at_us)) {
            let lane = self.lane_of(&named.pin);
            let row = match rows.iter_mut().find(|row| Some(row.lane) == lane) {
                Some(row) => row,
                None if matches!(named.pin.command.kind(), CommandKind::Fault | CommandKind::Repair) => {
                    &mut network
                }
                None => &mut settings,
            };
            row.pins.push(mark_of(named, row.lane));
        }
        if !network.pins.is_empty() {
            rows.push(network);
        }
        rows.push(settings);
        rows
    }

    /// The clusters that exist in this part of the run.
    fn clusters(&self) -> impl Iterator<Item = &ClusterRecord> {
        self.source.tracks.lineage().iter().filter(|record| {
            record.born_us < self.time.end.max(1) && record.ended_us.is_none_or(|us| us > self.time.start)
        })
    }

    fn hue(&self, cluster: Option<ClusterId>) -> Option<u16> {
        self.kin.get(&cluster?).map(Kin::hue)
    }

    /// A new cluster takes the first level that is free.
    fn row_of_steps(&self) -> Row {
        let mut row = Row::new(Lane::Steps, t!(in "lane": "Steps").into());
        let has_several = self.clusters().nth(1).is_some();
        let mut free_from_us: Vec<u64> = Vec::new();
        for record in self.clusters() {
            let level =
                free_from_us.iter().position(|&us| us <= record.born_us).unwrap_or(free_from_us.len());
            free_from_us.resize(free_from_us.len().max(level + 1), 0);
            free_from_us[level] = record.ended_us.unwrap_or(u64::MAX);
            let mut bars = self.steps(record.cluster, level);
            if has_several && let Some(first) = bars.first_mut() {
                first.labels.insert(0, with_colon(record.cluster, &first.labels[0]));
            }
            row.bars.extend(bars);
        }
        row.levels = free_from_us.len().max(1);
        row
    }

    fn row_of_downtime(&self) -> Row {
        let bar = |Downtime { time, keys: ranges }| {
            let keys = keys(&ranges);
            let labels = match self.duration_us(&time).map(duration) {
                Some(time) => vec![format!("{keys} · {time}"), time],
                None => vec![keys],
            };
            let fill = Fill::Downtime { is_total: ranges == KeyRanges::everything() };
            Bar { from_us: time.start, until_us: time.end, fill, labels, ..Bar::default() }
        };
        let bars = self.source.tracks.downtimes(&self.time).into_iter().map(bar).collect();
        Row { bars, ..Row::new(Lane::Downtime, t!(in "lane": "Downtime").into()) }
    }

    fn steps(&self, cluster: ClusterId, level: usize) -> Vec<Bar> {
        let names = self.source.names;
        // The latest working leader, if it was in the middle of a reconfiguration.
        let mut reconfigurer = None;
        let phases = self.source.tracks.phases(cluster, &self.time);
        let bar = |Span { from_us, until_us, value: step }| {
            let fill = match step {
                StepName::Phase(Phase::Stuck) => Fill::StuckStep,
                StepName::Phase(phase) if phase.working_leader().is_some() => Fill::LedStep,
                _ => Fill::Step,
            };
            let mut labels = vec![step_name(step, names)];
            labels.extend(short_step_name(step, names));
            match step {
                StepName::Phase(Phase::Reconfiguring { leader, .. }) => {
                    if reconfigurer.is_some_and(|earlier| earlier != leader) {
                        let takeover = t!("{leader} takes over", leader = names.of(leader));
                        labels.splice(0..0, [with_colon(&takeover, &labels[0]), takeover]);
                    }
                    reconfigurer = Some(leader);
                }
                StepName::Phase(Phase::Leading { .. }) => reconfigurer = None,
                _ => {}
            }
            // News has no duration, and a phase that news interrupts lasts longer than its bars.
            let is_whole_phase = matches!(step, StepName::Phase(_))
                && phases
                    .binary_search_by_key(&from_us, |phase| phase.from_us)
                    .is_ok_and(|index| phases[index].until_us == until_us);
            Bar {
                from_us,
                until_us,
                duration_us: if is_whole_phase { self.duration_us(&(from_us..until_us)) } else { None },
                level,
                fill,
                hue: self.hue(Some(cluster)),
                cluster: Some(cluster),
                labels,
            }
        };
        self.source.tracks.steps(cluster, &self.time).into_iter().map(bar).collect()
    }

    /// `None` if the time may go on beyond this part of the run.
    fn duration_us(&self, time: &Range<u64>) -> Option<u64> {
        let has_start = time.start == 0 || time.start > self.time.start;
        (has_start && time.end < self.time.end).then(|| time.end - time.start)
    }

    fn lane_of_cluster(&self, record: &ClusterRecord) -> Row {
        let mut facts = vec![t!("epoch {epoch}", epoch = record.epoch), keys(&record.ranges)];
        match record.parents.as_slice() {
            [] => {}
            [parent] => facts.push(t!("split from {parent}", parent)),
            parents => facts.push(t!("merged from {parents}", parents = all_of(parents))),
        }
        let mut bars = self.steps(record.cluster, 0);
        bars.push(Bar {
            from_us: record.born_us.max(self.time.start),
            until_us: record.ended_us.unwrap_or(u64::MAX).min(self.time.end),
            level: 1,
            fill: Fill::Member,
            hue: self.hue(Some(record.cluster)),
            labels: (1..=facts.len()).rev().map(|count| facts[..count].join(" · ")).collect(),
            ..Bar::default()
        });
        Row { levels: 2, bars, ..Row::new(Lane::Cluster(record.cluster), record.cluster.to_string()) }
    }

    fn lane_of_node(&self, node: NodeId) -> Row {
        let tracks = self.source.tracks;
        let mut row = Row::new(Lane::Node(node), self.source.names.of(node));
        let mut last_epoch = None;
        for Span { from_us, until_us, value: state } in tracks.states(node, &self.time) {
            let fill = match state.status {
                Status::Running => Fill::Member,
                Status::Leading => Fill::Leader,
                Status::Paused => Fill::Paused,
                Status::Down => Fill::Down,
            };
            let mut bar = Bar { from_us, until_us, fill, hue: self.hue(state.cluster), ..Bar::default() };
            let epoch =
                state.cluster.and_then(|cluster| tracks.lineage().get(cluster)).map(|record| record.epoch);
            if last_epoch.is_some() && epoch > last_epoch {
                row.signs.push((from_us, Sign::NewEpoch));
                bar.labels.extend(epoch.map(|epoch| t!("epoch {epoch}", epoch)));
            }
            if fill == Fill::Leader
                && let Some(term) = tracks.led_term(node, from_us)
            {
                let term = t!("term {term}", term);
                bar.labels = bar
                    .labels
                    .iter()
                    .map(|epoch| format!("{epoch} · {term}"))
                    .chain([term.clone()])
                    .collect();
            }
            row.bars.push(bar);
            last_epoch = epoch;
        }
        row.bars.extend(tracks.cut_offs(node, &self.time).into_iter().map(|time| Bar {
            from_us: time.start,
            until_us: time.end,
            fill: Fill::CutOff,
            labels: vec![t!(in "time span": "cut off").into()],
            duration_us: self.duration_us(&time),
            ..Bar::default()
        }));
        for (at_us, bid) in tracks.bids(node, &self.time) {
            row.signs.push((at_us, if bid == Bid::Votes { Sign::Candidacy } else { Sign::PreVote }));
        }
        row
    }

    fn lane_of_client(&self, client: ClientId) -> Row {
        let mut row = Row::new(Lane::Client(client), client.to_string());
        for request in self.source.tracks.requests() {
            let from_us = request.began.at_us.max(self.time.start);
            let until_us = request.finished.map_or(u64::MAX, |at| at.at_us).min(self.time.end);
            if from_us < until_us && matches!(request.goal, Goal::Response(own, _) if own == client) {
                let label = match request.ending(self.source.end_us + 1) {
                    Ending::Took { us } => duration(us),
                    _ => t!("no response yet").into(),
                };
                row.bars.push(Bar {
                    from_us,
                    until_us,
                    fill: Fill::Request,
                    labels: vec![label],
                    ..Bar::default()
                });
            }
        }
        row
    }

    /// A request to a cluster is on the lane of its leader.
    fn lane_of(&self, pin: &Pin) -> Option<Lane> {
        if let Some(client) = client_of(pin) {
            return Some(Lane::Client(client));
        }
        let tracks = self.source.tracks;
        let moment = pin.at_us.saturating_sub(1)..pin.at_us + 1;
        let node = match pin.command {
            Command::CutLink { from, .. } | Command::MendLink { from, .. } => from,
            Command::Split { cluster, .. }
            | Command::ManagedSplit { cluster, .. }
            | Command::Merge { coordinator: cluster, .. }
            | Command::CancelMerge { cluster, .. }
            | Command::ChangeMembers { cluster, .. }
            | Command::ChangeLearners { cluster, .. }
            | Command::Promote { cluster, .. } => {
                if self.is_folded {
                    return Some(Lane::Cluster(cluster));
                }
                tracks.phases(cluster, &moment).iter().find_map(|span| span.value.working_leader())?
            }
            Command::ForceMembers { ref members, .. } => members.iter().next()?,
            _ => pin.node().or(pin.command.node())?,
        };
        if self.is_folded {
            tracks.states(node, &moment).last()?.value.cluster.map(Lane::Cluster)
        } else {
            Some(Lane::Node(node))
        }
    }
}

/// The client on whose lane a pin is.
fn client_of(pin: &Pin) -> Option<ClientId> {
    pin.command.client().or(pin.command.placed_client())
}

fn mark_of(NamedPin { pin, label, title, .. }: &NamedPin, lane: Lane) -> PinMark {
    let must_name_node = pin.node().is_some() && !matches!(lane, Lane::Node(_) | Lane::Client(_));
    let label = if must_name_node { title } else { label };
    let state = if !pin.is_on {
        PinState::Off
    } else if pin.misfit.is_some() {
        PinState::Hollow
    } else {
        PinState::On
    };
    let is_fault = pin.command.kind() == CommandKind::Fault && pin.can_move();
    PinMark {
        id: PinKey::Command(pin.id),
        at_us: pin.at_us,
        label: clip(label, LETTERS, LABEL_PX_MAX),
        state,
        is_fault,
    }
}

impl Row {
    /// The lane with the notes of a time.
    #[must_use]
    pub fn of_notes(notes: &[Note], time: &Range<u64>) -> Self {
        let mark = |note: &Note| {
            let text = if note.text.trim().is_empty() { "…" } else { &note.text };
            PinMark {
                id: PinKey::Note(note.id),
                at_us: note.at_us,
                label: clip(text, LETTERS, NOTE_PX_MAX),
                state: PinState::On,
                is_fault: false,
            }
        };
        let pins = notes.iter().filter(|note| time.contains(&note.at_us)).map(mark).collect();
        Self { pins, ..Self::new(Lane::Notes, t!(in "lane": "Notes").into()) }
    }
}
