//! Asks one question in the run, and then in the same run without each of the recent pins.

use recraft_history::edit::{Editor, PinId, Played, Rerun};
use recraft_sim::command::{Command, CommandKind};
use recraft_telling::why::{Answer, Inquiry, Question, Verdict};

use crate::session::pins::twins::twin_of;

/// How many pins are left out in turn.
const VARIANTS_MAX: usize = 5;

pub(super) struct Case {
    pub own: Start,
    /// What the runs without a pin are asked. `None` if they cannot be compared.
    pub other: Option<Start>,
    pub until_us: u64,
}

/// A question, and the moment at which its inquiry begins.
#[derive(Clone)]
pub(super) struct Start {
    pub question: Question,
    pub at_us: u64,
    /// With a pin, it begins right after that. Otherwise, after everything at its time.
    pub pin: Option<PinId>,
}

impl Start {
    pub const fn at(at_us: u64, question: Question) -> Self {
        Self { question, at_us, pin: None }
    }
}

pub struct Why {
    editor: Editor,
    case: Case,
    probe: Option<Probe>,
    /// `None` until the first replay has ended.
    pub answer: Option<Answer>,
    /// The latest pin comes first.
    pub variants: Vec<Variant>,
}

/// The same run without one pin.
pub struct Variant {
    pub pin: PinId,
    pub answer: Option<Answer>,
}

/// One replay with its inquiry.
struct Probe {
    rerun: Rerun,
    start: Start,
    inquiry: Option<Inquiry>,
}

impl Why {
    pub(super) fn new(editor: Editor, case: Case) -> Self {
        let probe = Some(Probe::new(&editor, &[], case.own.clone()));
        Self { editor, case, probe, answer: None, variants: Vec::new() }
    }

    pub const fn question(&self) -> &Question {
        &self.case.own.question
    }

    /// The pin of the request that the question is about.
    pub const fn request(&self) -> Option<PinId> {
        self.case.own.pin
    }

    pub const fn is_busy(&self) -> bool {
        self.probe.is_some()
    }

    /// Whether the answer is open only because it ends before this time.
    pub(super) fn is_cut_before(&self, end_us: u64) -> bool {
        let is_open =
            |answer: &Answer| matches!(answer.verdict, Verdict::Unfinished | Verdict::Uncommitted { .. });
        self.case.until_us < end_us && self.answer.as_ref().is_some_and(is_open)
    }

    /// Plays one step, if any work is left.
    pub(super) fn advance(&mut self) {
        let Some(mut answer) = self.probe.as_mut().and_then(|probe| probe.advance(self.case.until_us)) else {
            return;
        };
        if let Some(own) = &self.answer {
            if answer.verdict.entry() != own.verdict.entry() {
                answer.verdict = Verdict::Missing;
            }
            if let Some(variant) = self.variants.iter_mut().find(|variant| variant.answer.is_none()) {
                variant.answer = Some(answer);
            }
        } else {
            self.variants = self.recent_pins(&answer);
            self.answer = Some(answer);
        }
        self.probe = self.variants.iter().find(|variant| variant.answer.is_none()).and_then(|variant| {
            let without: Vec<PinId> =
                twin_of(variant.pin, self.editor.pins()).into_iter().chain([variant.pin]).collect();
            let mut start = self.case.other.clone()?;
            // Without the pin, the entry can be appended earlier.
            if matches!(start.question, Question::Entry { .. }) {
                start.at_us = self.editor.rerun(&without, start.at_us).world().now_us();
            }
            Some(Probe::new(&self.editor, &without, start))
        });
    }

    /// The latest pins that can have had an effect. Repairs are left out, and a link that is cut in both directions counts once.
    fn recent_pins(&self, answer: &Answer) -> Vec<Variant> {
        if self.case.other.is_none() {
            return Vec::new();
        }
        let last_us = match answer.verdict {
            Verdict::Committed { at_us, .. } => at_us,
            Verdict::OutageOf { .. } | Verdict::OngoingOutage => self.case.own.at_us,
            Verdict::Overwritten { .. } => answer.lines.last().map_or(0, |line| line.at_us),
            _ => answer.end_us,
        };
        let pins = self.editor.pins();
        let candidates = pins.iter().rev().filter(|pin| {
            pin.works()
                && pin.at_us <= last_us
                && Some(pin.id) != self.request()
                && pin.command.kind() != CommandKind::Repair
                && !matches!(pin.command, Command::AddSpare { .. })
                && twin_of(pin.id, pins).is_none_or(|twin| twin > pin.id)
        });
        candidates.take(VARIANTS_MAX).map(|pin| Variant { pin: pin.id, answer: None }).collect()
    }
}

impl Probe {
    fn new(editor: &Editor, without: &[PinId], start: Start) -> Self {
        let rerun = editor.rerun(without, start.at_us);
        // These inquiries must also see the commands at the very beginning of a run.
        let begins_now =
            start.at_us == 0 && matches!(start.question, Question::Crown { .. } | Question::Entry { .. });
        let inquiry = if begins_now { Inquiry::new(&start.question, rerun.world()) } else { None };
        Self { rerun, start, inquiry }
    }

    fn advance(&mut self, until_us: u64) -> Option<Answer> {
        let Some(inquiry) = &mut self.inquiry else { return self.approach() };
        if let Some(answer) = inquiry.follow(self.rerun.world()) {
            return Some(answer);
        }
        if self.rerun.step(until_us).is_none() {
            Some(inquiry.answer_at_end(self.rerun.world()))
        } else {
            None
        }
    }

    /// Plays one step towards the start. Returns an answer only if the question makes no sense there.
    fn approach(&mut self) -> Option<Answer> {
        let played = self.rerun.step(self.start.at_us);
        if played.is_some() && played != self.start.pin.map(Played::Pin) {
            return None;
        }
        if self.start.pin.is_none_or(|pin| self.rerun.command_of(pin).is_some()) {
            self.inquiry = Inquiry::new(&self.start.question, self.rerun.world());
        }
        if self.inquiry.is_some() {
            return None;
        }
        Some(Answer { verdict: Verdict::Missing, lines: Vec::new(), end_us: self.start.at_us })
    }
}
