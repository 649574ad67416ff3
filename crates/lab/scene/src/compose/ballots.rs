//! Counts the votes of each candidate, once. Its voters have their ballots in trays below the clusters. If the stage has no
//! room for that, the count is a label beside the candidate, or in its row of the board.

use std::cmp::Reverse;

use recraft_explain::waiting::Tally;
use recraft_explain::words::lists::entries;
use recraft_i18n::punctuation::{signs, with_brackets, with_colon};
use recraft_i18n::{NodeNames, t, tn};
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order;

use super::labels::{Placer, Rank, from_the_middle};
use super::trays;
use super::ways::clear_bow;
use crate::geometry::{Bow, Point, Rect, limited, pt};
use crate::layout::{LEAST_LETTERS, Places, Reach};
use crate::motion::Motion;
use crate::scene::{BOLD, Ballot, BallotForm, Ballots, Mark, RowMark, Scene, Tray, VoteArrow};
use crate::short_names::ShortNames;
use crate::subject::{Election, Seeker, Subject};
use crate::text::width;
use crate::view::View;

/// A reader cannot follow more elections than this. Those of the latest terms count.
const ELECTIONS_MAX: usize = 9;
/// More arrows than this would hide the nodes.
const ARROWS_MAX: usize = 8;
/// The text size in the strip, relative to its height, and its limit in pixels.
const TEXT: f32 = 0.225;
const TEXT_MAX: f32 = 17.0;
/// The distance between a label and what it stands beside, in pixels.
const MARGIN: f32 = 4.0;

/// How much a sentence says.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Length {
    /// It says that the votes have arrived. The board also has the votes that are still on their way.
    Longest,
    Full,
    Brief,
    Shortest,
}

/// The elections of a picture.
struct Count<'a> {
    subject: &'a Subject<'a>,
    places: &'a Places,
    /// The quorums of leaders come first, then the latest term, and in it the candidate with the most votes.
    elections: Vec<&'a Election>,
}

pub(super) fn ballots(
    subject: &Subject,
    view: &View,
    motion: &Motion,
    scene: &mut Scene,
    placer: &mut Placer,
) {
    if !subject.elections.is_empty() && subject.cue.shows(SymbolKind::Votes) {
        count(subject, view, motion, scene, placer);
    }
}

/// The same, even if no caption has named the votes.
pub(super) fn count(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene, placer: &mut Placer) {
    let count = Count::new(subject, motion.seen());
    let strip = count.places.ballots.filter(|strip| scene.frame().contains(strip, 1.0));
    let first = |number: usize| count.in_strip(&count.elections[..number], strip?, subject.names);
    let in_strip = (1..=count.elections.len()).rev().find_map(first).unwrap_or_default();
    let others = &count.elections[in_strip.len()..];
    scene.marks.extend(in_strip.into_iter().map(Mark::Ballots));
    let rank = if subject.cue.names(Shown::Kind(SymbolKind::Votes)) { Rank::Named } else { Rank::Status };
    // For a leader, a label would only repeat the headline.
    for election in others.iter().filter(|election| !election.is_of_leader()) {
        let mut labels = count.labels(election, scene);
        if view.shows_protocol {
            labels.retain(|label| is_with_own_cluster(count.places, election, label.bounds()));
        }
        placer.offer(rank, labels.into_iter().map(Mark::Ballots));
    }
}

/// The arrows from voters to their candidates, while the run stands still for a caption.
pub(super) fn arrows(subject: &Subject, view: &View, motion: &Motion) -> Vec<VoteArrow> {
    if !view.tidy || !subject.cue.shows(SymbolKind::Votes) {
        return Vec::new();
    }
    let mut arrows = Vec::new();
    for election in &subject.elections {
        let Some(candidate) = election.candidate() else { continue };
        let Some((to, radius)) = motion.at(candidate) else { continue };
        for voter in election.given().iter().filter(|voter| *voter != candidate) {
            let Some((from, own_radius)) = motion.at(voter) else { continue };
            if from.distance(to) < own_radius + 1.7 * radius {
                continue;
            }
            let bow = clear_bow(from, to, 0.0, &motion.seen().spots);
            let path = Bow::between(from, to, own_radius, 1.3 * radius, bow);
            arrows.push(VoteArrow { voter, path, gap: None, hue: subject.hue(election.cluster) });
        }
    }
    if arrows.len() <= ARROWS_MAX { arrows } else { Vec::new() }
}

impl<'a> Count<'a> {
    fn new(subject: &'a Subject, places: &'a Places) -> Self {
        // The rows of the board do not show the groups of a joint phase, so only a candidate's count makes sense there.
        let is_clear = |election: &&Election| places.grid.is_none() || election.candidate().is_some();
        let mut elections: Vec<&Election> = subject.elections.iter().filter(is_clear).collect();
        elections.order_by_key(|election| {
            Reverse((election.is_of_leader(), term(subject, election), election.given().len()))
        });
        elections.truncate(ELECTIONS_MAX);
        Self { subject, places, elections }
    }

    /// The ballots of these elections, in the fullest form for which the strip has room.
    fn in_strip(&self, elections: &[&'a Election], strip: Rect, names: &NodeNames) -> Option<Vec<Ballots>> {
        // The order does not depend on the votes, so that no tray jumps when a vote arrives.
        let mut elections = elections.to_vec();
        let x = |election: &Election| anchor(self.places, election).centre().x.round() as i32;
        elections.order_by_key(|election| (x(election), election.candidate()));
        let size = limited(TEXT * strip.h, LEAST_LETTERS, TEXT_MAX);
        let (above, below) = (0.11 * strip.h, Tray::SENTENCE * size + 1.0);
        let row = Rect { y: strip.y + above, h: strip.h - above - below, ..strip };
        let is_named = self.elections.len() > 1;
        let attempt = |(length, form)| {
            let ballots = |election: &&Election| {
                let mut mark = self.mark(election, length, is_named, size);
                for (tray, tally) in mark.trays.iter_mut().zip(self.tallies(election)) {
                    tray.frame = row;
                    tray.form = form;
                    tray.ballots = self.ballots(tally, form, size, names);
                    if self.is_asked() {
                        tray.sentence.clear();
                    }
                }
                mark
            };
            trays::arranged(elections.iter().map(ballots).collect(), strip)
        };
        let forms = [BallotForm::NameBeside, BallotForm::NameInside];
        [Length::Full, Length::Brief, Length::Shortest]
            .into_iter()
            .flat_map(|length| forms.map(|form| (length, form)))
            .find_map(attempt)
    }

    /// The ballots of a group, each in the column of its voter.
    fn ballots(&self, tally: &Tally, form: BallotForm, size: f32, names: &NodeNames) -> Vec<Ballot> {
        let names = match form {
            BallotForm::NameBeside => ShortNames::usual(names),
            BallotForm::NameInside => ShortNames::fitting(1.7 * form.radius(size), size, names),
        };
        let ballot = |voter| Ballot {
            voter,
            name: names.get(voter).unwrap_or_else(|| self.name(voter)),
            x: self.places.spot(voter).map_or(0.0, |spot| spot.at.x.round()),
            is_given: tally.have.contains(voter),
        };
        let mut ballots: Vec<Ballot> = tally.of.iter().map(ballot).collect();
        ballots.order_by(|a, b| a.x.total_cmp(&b.x));
        ballots
    }

    /// The groups of an election in the order of the stage: from left to right, or else from top to bottom.
    fn tallies(&self, election: &'a Election) -> Vec<&'a Tally> {
        let place = |tally: &Tally| {
            let middle = Point::mean(tally.of.iter().filter_map(|voter| Some(self.places.spot(voter)?.at)));
            middle.x + middle.y
        };
        let mut tallies: Vec<&Tally> = election.tallies.iter().collect();
        tallies.order_by(|a, b| place(a).total_cmp(&place(b)));
        tallies
    }

    /// The choices for a count that has only its sentences. Away from its candidate, it has the candidate's name.
    fn labels(&self, election: &Election, scene: &Scene) -> Vec<Ballots> {
        let stage = scene.frame();
        let size = limited(self.places.word_size, LEAST_LETTERS, TEXT_MAX);
        let anchor = anchor(self.places, election);
        let mut choices = Vec::new();
        if election.tallies.len() > 1 && !self.places.crowded && !self.is_asked() {
            // Without ballots, only the names tell which group a sentence is about.
            for (length, is_named) in [(Length::Full, true), (Length::Brief, self.elections.len() > 1)] {
                let mut whole = self.mark(election, length, is_named, size);
                for (tray, tally) in whole.trays.iter_mut().zip(self.tallies(election)) {
                    let names: Vec<String> = tally.of.iter().map(|voter| self.name(voter)).collect();
                    tray.sentence = with_brackets(&tray.sentence, names.join(signs().list));
                }
                let whole = in_a_row(whole);
                choices.extend(along_edges(stage, whole.bounds()).map(|at| moved(whole.clone(), at)));
            }
        }
        if let Some(row) = scene.rows().find(|row| Some(row.node) == election.candidate()) {
            // The counts of rivals stand below each other, after the longest log.
            let left = scene.rows().map(RowMark::end_of_log).fold(0.0, f32::max) + 2.0 * MARGIN;
            for length in [Length::Longest, Length::Full, Length::Brief] {
                let own = in_a_row(self.mark(election, length, false, size));
                let w = own.bounds().w;
                if left + w + MARGIN <= row.frame.right() {
                    choices.push(moved(own, pt(left + w / 2.0, row.frame.centre().y)));
                }
            }
        }
        for length in [Length::Full, Length::Brief] {
            // On the board, and in a crowd, a label beside the candidate would be as near to other nodes.
            if self.places.grid.is_none() && !self.places.crowded {
                let near = in_a_row(self.mark(election, length, self.elections.len() > 1, size));
                let places = match election.seeker {
                    Seeker::Candidate { .. } => beside(anchor, near.bounds(), stage),
                    _ => across(anchor, near.bounds()),
                };
                choices.extend(places.into_iter().map(|at| moved(near.clone(), at)));
            }
            let far = in_a_row(self.mark(election, length, true, size));
            choices.extend(along_edges(stage, far.bounds()).map(|at| moved(far.clone(), at)));
        }
        choices
    }

    /// A count whose trays have only their sentences, and no places yet.
    fn mark(&self, election: &Election, length: Length, is_named: bool, size: f32) -> Ballots {
        let tray = |tally: &Tally| Tray {
            frame: Rect::default(),
            ballots: Vec::new(),
            form: BallotForm::NameBeside,
            lacks_votes: election.candidate().is_some() && tally.have.len() < tally.need && !self.is_asked(),
            sentence: if self.is_asked() {
                self.voters(tally)
            } else {
                sentence(election.seeker, tally, length)
            },
        };
        let mut trays: Vec<Tray> = self.tallies(election).into_iter().map(tray).collect();
        if is_named
            && let Some(node) = election.candidate()
            && let Some(first) = trays.first_mut()
        {
            first.sentence = with_colon(self.title(node, election), &first.sentence);
        }
        let cluster = election.cluster;
        Ballots { cluster, candidate: election.candidate(), hue: self.subject.hue(cluster), trays, size }
    }

    /// Whether the reader must say if the votes are enough. Then they see who has voted, but no count.
    const fn is_asked(&self) -> bool {
        self.subject.viewpoint.is_some()
    }

    fn voters(&self, tally: &Tally) -> String {
        let names: Vec<String> = tally.have.iter().map(|voter| self.name(voter)).collect();
        if names.is_empty() { t!("no vote").to_owned() } else { names.join(signs().list) }
    }

    /// The name of a candidate. If its rivals are in other terms, a node can have voted for both, so it has its term.
    fn title(&self, candidate: NodeId, election: &Election) -> String {
        let own = term(self.subject, election);
        let mut rivals = self.elections.iter().filter(|other| other.cluster == election.cluster);
        match own {
            Some(own) if rivals.any(|other| term(self.subject, other) != Some(own)) => {
                t!("{node}, term {term}", node = self.name(candidate), term = own)
            }
            _ => self.name(candidate),
        }
    }

    fn name(&self, node: NodeId) -> String {
        self.subject.node(node).map_or_else(|| node.to_string(), |node| node.name.clone())
    }
}

fn term(subject: &Subject, election: &Election) -> Option<u64> {
    subject.node(election.candidate()?)?.term
}

/// Such as “2 votes, needs 3”.
pub(super) fn in_words(election: &Election, tally: &Tally) -> String {
    sentence(election.seeker, tally, Length::Full)
}

fn sentence(seeker: Seeker, tally: &Tally, length: Length) -> String {
    let (have, need) = (tally.have.len(), tally.need);
    match (seeker, length) {
        (Seeker::Candidate { is_pre_vote: false, .. }, Length::Longest) => {
            tn!(have, "{count} vote received, needs {need}", "{count} votes received, needs {need}", need)
        }
        (Seeker::Candidate { is_pre_vote: false, .. }, Length::Full) => {
            tn!(have, "{count} vote, needs {need}", "{count} votes, needs {need}", need)
        }
        (Seeker::Candidate { is_pre_vote: true, .. }, Length::Longest | Length::Full) => {
            tn!(have, "{count} pre-vote, needs {need}", "{count} pre-votes, needs {need}", need)
        }
        (Seeker::Candidate { .. }, _) if have >= need => t!("enough").to_owned(),
        (Seeker::Candidate { .. }, _) => tn!(need - have, "{count} missing", "{count} missing"),
        (Seeker::NewLeader, Length::Longest | Length::Full) => t!("a new leader needs {need}", need),
        (Seeker::CandidateWithPlan, Length::Longest | Length::Full) => {
            t!("a candidate with J needs {need}", need)
        }
        (Seeker::Commit { index, letter }, Length::Longest | Length::Full) => {
            let entry = letter.map_or_else(|| entries(index, index), str::to_owned);
            tn!(
                have,
                "{entry}: {count} confirmation, needs {need}",
                "{entry}: {count} confirmations, needs {need}",
                entry,
                need
            )
        }
        (Seeker::Up, Length::Longest | Length::Full) => {
            tn!(have, "{count} is up, needs {need}", "{count} are up, needs {need}", need)
        }
        (Seeker::Reach, Length::Longest | Length::Full) => {
            t!("the leader reaches {have}, needs {need}", have, need)
        }
        (Seeker::Commit { .. } | Seeker::Up | Seeker::Reach, _) => t!("needs {count}", count = need),
        (Seeker::NewLeader, _) => {
            t!("needs {need}", need)
        }
        (Seeker::CandidateWithPlan, Length::Brief) => t!("with J, needs {need}", need),
        (Seeker::CandidateWithPlan, Length::Shortest) => t!("with J: {need}", need),
    }
}

/// The area of the candidate. Without one, it is that of all voters.
fn anchor(places: &Places, election: &Election) -> Rect {
    let area = |node| places.spot(node).map(|spot| Reach::FULL.footprint(spot.at, spot.radius));
    let voters = || election.tallies.iter().flat_map(|tally| tally.of.iter()).filter_map(area);
    election.candidate().and_then(area).or_else(|| voters().reduce(|a, b| a.joined(&b))).unwrap_or_default()
}

/// Whether a label cannot be taken for that of another cluster: it touches the outline of its candidate or stands just outside,
/// and it is farther from all other outlines.
fn is_with_own_cluster(places: &Places, election: &Election, label: Rect) -> bool {
    let Some(candidate) = election.candidate() else { return true };
    if places.grid.is_some() || places.outlines.len() < 2 {
        return true;
    }
    let middle = label.centre();
    places.outlines.iter().all(|outline| {
        if outline.nodes.contains(candidate) {
            outline.frame.nearest(middle).distance(middle) <= label.h
        } else {
            !outline.frame.overlaps(&label) && outline.frame.nearest(middle).distance(middle) > label.h
        }
    })
}

/// Puts each tray around its sentence, one after the other.
fn in_a_row(mut ballots: Ballots) -> Ballots {
    let size = ballots.size;
    let mut x = 0.0;
    for tray in &mut ballots.trays {
        tray.frame = Rect::new(x, 0.0, BOLD * width(&tray.sentence, size) + 0.7 * size, 1.7 * size);
        x = tray.frame.right() + trays::and_gap(size);
    }
    ballots
}

fn moved(mut ballots: Ballots, middle: Point) -> Ballots {
    let way = middle.minus(ballots.bounds().centre());
    for tray in &mut ballots.trays {
        tray.frame.x += way.x;
        tray.frame.y += way.y;
    }
    ballots
}

/// The middles for a label that touches a node.
fn beside(node: Rect, label: Rect, stage: Rect) -> Vec<Point> {
    let middle = node.centre();
    let half = pt(label.w / 2.0 + MARGIN, label.h / 2.0 + MARGIN);
    let x = limited(middle.x, stage.x + half.x, stage.right() - half.x);
    // A candidate has no crown, so the room for it is free.
    let (above, below) = (node.y + 0.05 * node.h - half.y, node.bottom() + half.y);
    let (left, right) = (node.x - half.x, node.right() + half.x);
    vec![pt(x, above), pt(x, below), pt(right, middle.y), pt(left, middle.y)]
}

/// The middles for a label among some nodes, or just above or below them.
fn across(nodes: Rect, label: Rect) -> Vec<Point> {
    let x = nodes.centre().x;
    from_the_middle(pt(x, nodes.y - label.h), pt(x, nodes.bottom() + label.h)).collect()
}

/// The middles for a label at the lower and at the upper edge of the stage.
fn along_edges(stage: Rect, label: Rect) -> impl Iterator<Item = Point> {
    let inner = stage.grown(-MARGIN);
    let (left, right) = (inner.x + label.w / 2.0, inner.right() - label.w / 2.0);
    let columns = [0.5, 0.0, 1.0, 0.25, 0.75].map(|share| left + share * (right - left));
    let rows = [0.5, 1.6, 2.7].map(|lines| [inner.bottom() - lines * label.h, inner.y + lines * label.h]);
    rows.into_iter().flatten().flat_map(move |y| columns.map(|x| pt(x, y)))
}
