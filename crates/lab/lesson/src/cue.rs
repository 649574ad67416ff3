//! What a step of a lesson asks of the picture: which things are lit, and which kinds of marks are there.

use recraft_protocol::mistakes::Mistakes;
use recraft_sim::codec_of_choice;

use super::{Beat, BeatText, Group, Piece, Press, RingTurn, Script, Shown, Spot};

/// A kind of mark that can wait until a caption names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SymbolKind {
    /// The logs below the nodes. The board always has its entries.
    Entries,
    /// Ballots, and the votes on the board.
    Votes,
    Clients,
    /// The key line.
    Keys,
    Timers,
    Messages,
    /// The lines from followers to their leader.
    Followers,
    Terms,
    /// The band behind the entries that some node has committed.
    Band,
    /// The hatching of entries that differ from those of the leader.
    Differences,
    /// `nextIndex` and `matchIndex`.
    Progress,
    /// The external manager. It does not wait for its name while it works or is down.
    Manager,
    /// The size of each cluster's quorum. It always waits for its name.
    Quorum,
    /// The entries that the nodes on the board compare, and what each node decides. It always waits for its name.
    Comparison,
}

impl SymbolKind {
    /// Each kind with its word in the scenario language.
    pub const WORDS: [(&'static str, Self); 14] = [
        ("entries", Self::Entries),
        ("votes", Self::Votes),
        ("clients", Self::Clients),
        ("keys", Self::Keys),
        ("timers", Self::Timers),
        ("messages", Self::Messages),
        ("followers", Self::Followers),
        ("terms", Self::Terms),
        ("band", Self::Band),
        ("differences", Self::Differences),
        ("progress", Self::Progress),
        ("manager", Self::Manager),
        ("quorum", Self::Quorum),
        ("comparison", Self::Comparison),
    ];
}

/// A set of kinds, as bits, so that a cue is cheap to copy in each frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SymbolKinds(u16);

impl SymbolKinds {
    pub const NONE: Self = Self(0);
    /// What a picture has if its author chooses nothing: all kinds but the quorum and the comparison.
    pub const ALL: Self = Self(!(1 << SymbolKind::Quorum as u16 | 1 << SymbolKind::Comparison as u16));

    #[must_use]
    pub const fn with(self, kind: SymbolKind) -> Self {
        Self(self.0 | 1 << kind as u16)
    }

    #[must_use]
    pub const fn has(self, kind: SymbolKind) -> bool {
        self.0 & 1 << kind as u16 != 0
    }

    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl FromIterator<SymbolKind> for SymbolKinds {
    fn from_iter<I: IntoIterator<Item = SymbolKind>>(kinds: I) -> Self {
        kinds.into_iter().fold(Self::NONE, Self::with)
    }
}

/// Which marks the pictures of a lesson have.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum VisibleSymbols {
    #[default]
    All,
    /// Those that a caption names, and these kinds throughout. What a caption does not name steps back.
    Named(Vec<SymbolKind>),
}

/// What a step asks of the picture. By default, everything is there, and nothing is lit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// What the text names, and what `showing` adds.
    pub named: Vec<Shown>,
    /// The groups of nodes that have an outline. They stay while the run plays on.
    pub groups: Vec<Group>,
    /// Whether this step answers a question. Then the run has shown which of the named clients must wait.
    pub is_answer: bool,
    /// Whether all other things step back.
    pub dims: bool,
    /// The name in the caption at which the reader points.
    pub pointed: Option<Shown>,
    /// The kinds of marks that are there now.
    pub shown: SymbolKinds,
    /// The kinds of marks that are there at some step. They keep their room, so that the nodes need not move.
    pub used: SymbolKinds,
    /// Whether this text or an earlier one calls a cluster by its name. Then even a plain Raft cluster needs a title.
    pub writes_cluster_name: bool,
    /// Whether the lesson shows only what it names. It is the same at all its steps.
    pub is_sparing: bool,
    /// The turn that this step asks or answers, if the reader decides it in the ring.
    pub turn: Option<RingTurn>,
    /// `None` unless it is the reader's move.
    pub your_move: Option<MoveCue>,
}

/// What a move asks of the picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MoveCue {
    /// The presses that the script waits for. Their spots glow.
    pub guided: Vec<Press>,
    /// The requests that a press can send. Their clients show them already.
    pub requests: Vec<Press>,
    /// Whether the picture says that time stands still until the reader acts.
    pub time_waits: bool,
    /// Whether the reader has acted, and must now start time with Run.
    pub awaits_run: bool,
    /// Whether the reader can switch a rule off, whose note then needs room.
    pub switches_rule: bool,
    /// The mistakes that the reader has taken back after a win. The notes about their rules stay, and say that these are on.
    pub fixed_mistakes: Mistakes,
}

impl MoveCue {
    /// The cue of a guided move whose open presses are these.
    #[must_use]
    pub fn guided(presses: Vec<Press>) -> Self {
        Self { requests: Self::requests_among(&presses), guided: presses, ..Self::default() }
    }

    #[must_use]
    pub fn requests_among(presses: &[Press]) -> Vec<Press> {
        presses.iter().filter(|press| matches!(press.spot, Spot::Client(_))).cloned().collect()
    }
}

impl Default for Cue {
    fn default() -> Self {
        Self {
            named: Vec::new(),
            groups: Vec::new(),
            is_answer: false,
            dims: false,
            pointed: None,
            shown: SymbolKinds::ALL,
            used: SymbolKinds::ALL,
            writes_cluster_name: false,
            is_sparing: false,
            turn: None,
            your_move: None,
        }
    }
}

impl Cue {
    #[must_use]
    pub const fn shows(&self, kind: SymbolKind) -> bool {
        self.shown.has(kind)
    }

    #[must_use]
    pub const fn uses(&self, kind: SymbolKind) -> bool {
        self.used.has(kind) || self.shown.has(kind)
    }

    /// Whether the author has chosen this kind for this step. A question without `showing` has all kinds, but has chosen none.
    #[must_use]
    pub fn asks_for(&self, kind: SymbolKind) -> bool {
        let has_all = self.shown.union(SymbolKinds::ALL) == self.shown;
        !has_all && self.shows(kind)
    }

    /// A picture that has all marks anyway knows of its caption only what it names.
    #[must_use]
    pub fn shows_quorum(&self) -> bool {
        self.shows(SymbolKind::Quorum) || self.names(Shown::Kind(SymbolKind::Quorum))
    }

    #[must_use]
    pub fn names(&self, shown: Shown) -> bool {
        self.named.contains(&shown)
    }

    /// Whether the script waits for a press on it.
    #[must_use]
    pub fn glows(&self, shown: Shown) -> bool {
        let mut guided = self.your_move.iter().flat_map(|your_move| &your_move.guided);
        guided.any(|press| match press.spot {
            Spot::Node(node) | Spot::Cut(node) => shown == Shown::Node(node),
            Spot::Client(client) => shown == Shown::Client(client),
            _ => false,
        })
    }

    /// The same marks, and one more kind.
    #[must_use]
    pub const fn showing(mut self, kind: SymbolKind) -> Self {
        self.shown = self.shown.with(kind);
        self
    }

    /// The same marks, but nothing is lit and nothing steps back.
    #[must_use]
    pub fn unlit(self) -> Self {
        Self { named: Vec::new(), dims: false, ..self }
    }

    /// The cue while the run plays from this step to the next one. No mark appears before its caption.
    #[must_use]
    pub fn playing(self) -> Self {
        self.unlit().showing(SymbolKind::Messages)
    }
}

impl Script {
    /// The cue while the run stands at each beat, and one more for the end, where the marks of the last beat stay.
    #[must_use]
    pub fn cues(&self) -> Vec<Cue> {
        let used = (0..self.beats.len())
            .map(|place| self.kinds_at(place))
            .fold(SymbolKinds::NONE, SymbolKinds::union);
        let mut has_written_name = false;
        let mut cues = Vec::new();
        for place in 0..=self.beats.len() {
            let beat = self.beats.get(place);
            let caption = beat.filter(|beat| matches!(beat.says, BeatText::Caption { .. }));
            let turn = self.ring_turn_at(place).cloned();
            let shows = self.shows_at(place);
            let groups = Group::all_in(&shows);
            let is_answer = beat.is_some_and(|beat| matches!(beat.says, BeatText::Answer { .. }));
            if self.marks == VisibleSymbols::All {
                // Its author has chosen what is lit with `showing` alone.
                cues.push(Cue {
                    named: shows,
                    groups,
                    is_answer,
                    turn,
                    shown: self.kinds_at(place),
                    used: used.union(SymbolKinds::ALL),
                    ..Cue::default()
                });
                continue;
            }
            has_written_name |= beat.is_some_and(writes_cluster_name);
            cues.push(Cue {
                named: caption.map_or(shows, Beat::named),
                groups,
                is_answer,
                dims: caption.is_some(),
                pointed: None,
                shown: self.kinds_at(place),
                used,
                writes_cluster_name: has_written_name,
                is_sparing: true,
                turn,
                your_move: None,
            });
        }
        cues
    }

    /// What `showing` points at in this beat. An answer has what its question has kept for it.
    #[must_use]
    pub fn shows_at(&self, place: usize) -> Vec<Shown> {
        match self.beats.get(place).map(|beat| &beat.says) {
            Some(BeatText::Caption { shows, .. }) => shows.clone(),
            Some(BeatText::Answer { .. }) => {
                let is_question = |beat: &&Beat| matches!(beat.says, BeatText::Question { .. });
                let asked = self.beats[..place].iter().rfind(is_question).map_or_default(Beat::shows);
                asked.iter().copied().filter(|shown| shown.is_for_answer()).collect()
            }
            Some(BeatText::Question { .. }) | None => Vec::new(),
        }
    }

    /// One of the [cues](Self::cues). This reads all captions, so keep them if you need many.
    #[must_use]
    pub fn cue_at(&self, place: usize) -> Cue {
        self.cues().swap_remove(place.min(self.beats.len()))
    }

    /// Whether the terms are large at this beat: the latest text that says what it shows has asked for them.
    #[must_use]
    pub fn shows_terms_at(&self, place: usize) -> bool {
        if matches!(&self.marks, VisibleSymbols::Named(kept) if kept.contains(&SymbolKind::Terms)) {
            return true;
        }
        let mut before = self.beats.iter().take(place.saturating_add(1)).rev();
        let latest =
            before.find(|beat| matches!(beat.says, BeatText::Caption { .. }) || !beat.shows().is_empty());
        latest.is_some_and(|beat| beat.named().contains(&Shown::Kind(SymbolKind::Terms)))
    }

    fn kinds_at(&self, place: usize) -> SymbolKinds {
        // An answer has the marks of its question.
        let mut before = self.beats.iter().take(place.saturating_add(1)).rev();
        let beat = before.find(|beat| !matches!(beat.says, BeatText::Answer { .. }));
        let VisibleSymbols::Named(kept) = &self.marks else {
            let shows = beat.map_or_default(Beat::shows);
            return SymbolKinds::ALL.union(shows.iter().copied().filter_map(Shown::kind).collect());
        };
        let Some(beat) = beat else {
            return kept.iter().copied().collect();
        };
        // A turn in the ring has its own marks.
        let is_ring_turn = beat.you().is_some() && self.asks_in_ring(place);
        if matches!(beat.says, BeatText::Question { .. }) && beat.shows().is_empty() && !is_ring_turn {
            // Any mark could be its evidence.
            return SymbolKinds::ALL;
        }
        let named = beat.named().into_iter().filter_map(Shown::kind);
        named.chain(kept.iter().copied()).collect()
    }
}

fn writes_cluster_name(beat: &Beat) -> bool {
    let is_name =
        |piece: &Piece| matches!(piece.names, Some(Shown::Cluster(id)) if piece.text == id.to_string());
    beat.pieces().iter().any(is_name)
}

codec_of_choice!(SymbolKind {
    0 => Entries,
    1 => Votes,
    2 => Clients,
    3 => Keys,
    4 => Timers,
    5 => Messages,
    6 => Followers,
    7 => Terms,
    8 => Band,
    9 => Differences,
    10 => Progress,
    11 => Manager,
    12 => Quorum,
    13 => Comparison,
});
