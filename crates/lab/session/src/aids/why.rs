//! Asks one question in the run, has its causes checked, and then asks it in the same run without each of the recent pins.

use std::ops::Range;

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::why::{Answer, Question, Verdict};
use recraft_explain::words::downtime::downtime_words;
use recraft_history::edit::{Editor, PinId, Rerun};
use recraft_protocol::keys::KeyRanges;
use recraft_sim::command::{Command, CommandKind};
use recraft_sim::downtime::{Total, totals_by_keys};
use recraft_sim::tracks::{Ending, Request, Tracks};

use super::causes::{CauseCheck, CheckedCause};
use super::probe::{Probe, Start};
use crate::pins::companions::{companions_of, hidden_pins};

/// How many pins are left out in turn.
const VARIANTS_MAX: usize = 8;
/// A long run is judged only this far beyond the end of the answer, because each pin needs a replay.
const JUDGED_US_MAX: u64 = 10_000_000;

pub(super) struct Case {
    pub own: Start,
    pub others: Others,
    pub bar: Option<Bar>,
}

/// The bar of downtime that a question belongs to. It ends whenever any keys stop or resume, so an answer can cover more.
pub struct Bar {
    pub time: Range<u64>,
    /// The keys that the answer is about. They stop and resume together.
    pub followed: KeyRanges,
}

/// What the runs without a pin are good for.
pub(super) enum Others {
    Nothing,
    /// Only their downtime and their checks can be compared.
    Downtime,
    /// They also answer this question.
    Question(Start),
}

pub struct Why {
    editor: Editor,
    /// The run as far as the lanes know it.
    tracks: Tracks,
    until_us: u64,
    case: Case,
    probe: Option<Probe>,
    check: Option<CauseCheck>,
    /// `None` until the first replay has ended.
    pub answer: Option<Answer>,
    /// The causes to show, the most important first. Empty until replays have checked those of the answer.
    pub causes: Vec<CheckedCause>,
    /// Which keys cannot be written around the subject of the question, and for how long.
    pub downtime: Option<String>,
    /// The judgement of the run itself. `None` if it has no variants.
    pub own: Option<Judgement>,
    /// The latest pin comes first.
    pub variants: Vec<Variant>,
}

/// The same run without one pin and its companions.
pub struct Variant {
    /// That pin comes first.
    pub without: Vec<PinId>,
    /// `None` until its replay has ended.
    pub judgement: Option<Judgement>,
}

/// What becomes of a whole run, and of the question in it.
pub struct Judgement {
    pub answer: Option<Answer>,
    pub end_us: u64,
    pub downtime: Total,
    pub downtime_by_keys: Vec<(KeyRanges, Total)>,
    pub loses_data: bool,
    /// A loss is neither proven nor ruled out.
    pub may_lose_data: bool,
    pub is_unsafe: bool,
    /// The other reconfigurations that start only here, or only in the run itself. They explain a downtime that comes or goes.
    pub flipped: Vec<PinId>,
}

impl Why {
    pub(super) fn new(editor: Editor, tracks: Tracks, until_us: u64, case: Case) -> Self {
        let probe = Some(Probe::new(editor.rerun(&[], case.own.at_us), Some(case.own.clone())));
        Self {
            editor,
            tracks,
            until_us,
            case,
            probe,
            check: None,
            answer: None,
            causes: Vec::new(),
            downtime: None,
            own: None,
            variants: Vec::new(),
        }
    }

    pub const fn question(&self) -> &Question {
        &self.case.own.question
    }

    pub const fn bar(&self) -> Option<&Bar> {
        self.case.bar.as_ref()
    }

    /// The pin of the request that the question is about.
    pub const fn request(&self) -> Option<PinId> {
        self.case.own.pin
    }

    pub const fn is_busy(&self) -> bool {
        self.probe.is_some() || self.check.is_some()
    }

    /// Whether the answer is open only because it ends before this time.
    pub(super) fn is_cut_before(&self, end_us: u64) -> bool {
        self.until_us < end_us && self.answer.as_ref().is_some_and(|answer| answer.verdict.is_open())
    }

    /// Plays one step, if any work is left.
    pub(super) fn advance(&mut self) {
        if let Some(check) = &mut self.check {
            if let Some(causes) = check.advance(&self.editor, &self.tracks) {
                self.causes = causes;
                self.check = None;
            }
            return;
        }
        let until_us = self.own.as_ref().map_or(self.until_us, |own| own.end_us);
        let Some(Probe { answer, tracks, rerun, .. }) = self.probe.take_if(|probe| !probe.advance(until_us))
        else {
            return;
        };
        match tracks {
            None => {
                let pins = self.editor.pins();
                self.check =
                    answer.as_ref().map(|answer| CauseCheck::new(answer, &self.case, pins, rerun.world()));
                self.note_answer(answer);
            }
            Some(tracks) => {
                let flipped = self.flipped_pins(&rerun, &tracks, until_us);
                self.note_variant(Judgement { flipped, ..self.judge(answer, &tracks, until_us) });
            }
        }
        let next = self.variants.iter().find(|variant| variant.judgement.is_none());
        self.probe = next.map(|variant| self.probe_without(&variant.without));
    }

    fn note_answer(&mut self, answer: Option<Answer>) {
        if let Some(answer) = &answer
            && !matches!(self.case.others, Others::Nothing)
        {
            let end_us = self.until_us.min(answer.end_us + JUDGED_US_MAX);
            self.own = Some(self.judge(self.comparable(answer), &self.tracks, end_us));
            self.variants = self.recent_pins(answer);
        }
        self.downtime = answer.as_ref().and_then(|answer| self.downtime_around(answer));
        self.answer = answer;
    }

    fn downtime_around(&self, answer: &Answer) -> Option<String> {
        let began_us = self.case.own.at_us;
        let (clusters, time) = match *self.question() {
            // A downtime during a change that never takes effect often belongs to another request.
            Question::Request if matches!(answer.verdict, Verdict::Aborted | Verdict::Dropped) => {
                return None;
            }
            Question::Request => {
                let pin = self.editor.pins().iter().find(|pin| Some(pin.id) == self.request())?;
                (pin.command.reconfigured_clusters(), began_us..answer.end_us)
            }
            Question::Step { cluster, .. } => (vec![cluster], began_us..began_us + 1),
            Question::Crown { node, at_us } => {
                let cluster = self.tracks.states(node, &(at_us..at_us + 1)).first()?.value.cluster?;
                (vec![cluster], at_us.saturating_sub(1)..at_us)
            }
            // The keys of other clusters have other causes.
            Question::Downtime { ref key, .. } => {
                let is_owner = |record: &&ClusterRecord| {
                    record.ranges.contains(key)
                        && record.born_us <= answer.end_us
                        && record.ended_us.is_none_or(|ended_us| ended_us >= began_us)
                };
                let owners = self.tracks.lineage().iter().filter(is_owner);
                (owners.map(|record| record.cluster).collect(), began_us..answer.end_us)
            }
            _ => return None,
        };
        let records = clusters.iter().filter_map(|&cluster| self.tracks.lineage().get(cluster));
        let keys = records.map(|record| record.ranges.clone()).reduce(|all, own| all.union(&own))?;
        downtime_words(&self.tracks, &keys, &time, self.until_us)
    }

    fn judge(&self, answer: Option<Answer>, tracks: &Tracks, end_us: u64) -> Judgement {
        let early_fault_us = [&self.tracks, tracks].iter().filter_map(|run| run.early_fault_us(end_us)).min();
        let downtimes = tracks.counted_downtimes(early_fault_us, end_us);
        Judgement {
            answer,
            end_us,
            downtime: Total::of(&downtimes, end_us),
            downtime_by_keys: totals_by_keys(tracks.lineage(), &downtimes, end_us, &|_, _| true),
            loses_data: tracks.first_loss_us(end_us + 1).is_some(),
            may_lose_data: tracks.may_have_lost_data(end_us + 1),
            is_unsafe: !tracks.violations(&(0..end_us + 1)).is_empty(),
            flipped: Vec::new(),
        }
    }

    /// The answer of the run itself to the question that the other runs get.
    fn comparable(&self, answer: &Answer) -> Option<Answer> {
        if matches!(self.case.others, Others::Question(_)) { Some(answer.clone()) } else { None }
    }

    fn note_variant(&mut self, mut judgement: Judgement) {
        if let (Some(answer), Some(own)) = (&mut judgement.answer, &self.answer)
            && answer.verdict.entry() != own.verdict.entry()
        {
            answer.verdict = Verdict::Missing;
        }
        if let Some(variant) = self.variants.iter_mut().find(|variant| variant.judgement.is_none()) {
            variant.judgement = Some(judgement);
        }
    }

    /// See [`Judgement::flipped`]. A reconfiguration that starts only to be dropped takes effect in neither run.
    fn flipped_pins(&self, rerun: &Rerun, tracks: &Tracks, end_us: u64) -> Vec<PinId> {
        let Some(variant) = self.variants.iter().find(|variant| variant.judgement.is_none()) else {
            return Vec::new();
        };
        let mut flipped = Vec::new();
        for pin in
            self.editor.pins().iter().filter(|pin| pin.at_us <= end_us && pin.command.is_reconfiguration())
        {
            let is_other = Some(pin.id) != self.request() && !variant.without.contains(&pin.id);
            if !is_other || rerun.command_of(pin.id).is_some() == pin.works() {
                continue;
            }
            let requests = if pin.works() { self.tracks.requests() } else { tracks.requests() };
            let is_dropped = |request: &Request| matches!(request.ending(end_us), Ending::Dropped { .. });
            if requests.iter().any(|request| request.began.at_us == pin.at_us && !is_dropped(request)) {
                flipped.push(pin.id);
            }
        }
        flipped
    }

    fn probe_without(&self, without: &[PinId]) -> Probe {
        let start = if let Others::Question(start) = &self.case.others { Some(start.clone()) } else { None };
        let rerun = self.editor.rerun(without, start.as_ref().map_or(self.until_us, |start| start.at_us));
        Probe::of_other_run(rerun, start).with_tracks(&self.tracks)
    }

    /// The latest pins that can have had an effect. Repairs are left out, and companions count as one pin.
    fn recent_pins(&self, answer: &Answer) -> Vec<Variant> {
        let last_us = match answer.verdict {
            Verdict::Committed { at_us, .. } => at_us,
            Verdict::Overwritten { .. } => answer.lines.last().map_or(0, |line| line.at_us),
            _ => answer.end_us,
        };
        let pins = self.editor.pins();
        let mut taken = hidden_pins(pins);
        taken.extend(self.request());
        let mut variants = Vec::new();
        for pin in pins.iter().rev().filter(|pin| pin.works() && pin.at_us <= last_us) {
            if variants.len() == VARIANTS_MAX {
                break;
            }
            let is_repair = pin.command.kind() == CommandKind::Repair || pin.cuts_off() == Some(false);
            if is_repair || matches!(pin.command, Command::AddSpare { .. }) || taken.contains(&pin.id) {
                continue;
            }
            let mut without = companions_of(pin.id, pins);
            without.insert(0, pin.id);
            taken.extend(&without);
            variants.push(Variant { without, judgement: None });
        }
        variants
    }
}
