//! Reads lab logs: the output of students' own Raft programs, from courses about distributed systems.
//!
//! Many have the same style: `008256 VOTE S3 Granting Vote to S1 at T1`. This is the time in tenths of a
//! millisecond, a topic of four letters, the server, and free text. Others begin with the server, perhaps after
//! the date: `2024/02/20 12:00:01 [Server 1] …`.
//!
//! The sentences of courses are known. For all others, a table of phrases guesses the meaning (`said`), and such lines
//! cannot prove that a rule is broken.

mod entries;
mod line;
mod runs;
mod said;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::event::{LoggedFacts, Message, MessageKind, Node, Position, Role, Term, Vote, What};
use crate::read::lab::entries::{are_known, entries};
use crate::read::lab::line::parts;
use crate::read::lab::runs::Runs;
use crate::read::lab::said::Language;
use crate::read::meaning::Meaning;
use crate::read::phrases::{PREFIX, Phrases};
use crate::read::production::time;
use crate::read::sentence::{self, Hole};
use crate::read::tokens::{Token, begins, has_phrase, number_after, tokens, words};
use crate::read::{Found, Notice, Problem, ReadLine, Records};

#[derive(Clone, Debug, Default)]
pub(crate) struct Lab {
    /// The term in the last line of each server.
    terms: Vec<Option<Term>>,
    runs: Runs,
    /// Whether the whole file has been read before. Until then, it may have another format.
    is_prepared: bool,
    /// Whether candidates log their old term, before they increase it.
    logs_old_term: bool,
    /// Whether the file mentions snapshots, after which a list does not begin with the first entry.
    has_snapshots: bool,
    knows_entries: bool,
    language: Language,
}

impl Lab {
    pub(super) fn new(own: Arc<Phrases>) -> Self {
        Self { language: Language(own), ..Self::default() }
    }
}

/// Whether a text contains the results of tests.
pub(super) fn has_tests(text: &str) -> bool {
    Runs::of(text).has_borders
}

impl ReadLine for Lab {
    fn prepare(&mut self, text: &str, out: &mut Records) {
        self.is_prepared = true;
        self.has_snapshots = text.contains("napshot");
        let latest = self.look(text, out);
        self.knows_entries = are_known(text, latest);
        self.runs = Runs::of(text);
    }

    fn line(&mut self, line: &str, out: &mut Records) -> Result<(), Problem> {
        if self.runs.border(line, out) || line.starts_with(PREFIX) {
            return Ok(());
        }
        if let Some((said, is_known)) = self.language.sentence(line) {
            self.sentence(&said, is_known, line, out);
            return Ok(());
        }
        let parts = parts(line).ok_or(Problem::Other)?;
        let known = self.language.interpret(parts.said());
        let mut meaning = known.or_else(|| self.language.meaning(parts.said()));
        if meaning.is_none() && !parts.has_topic && !self.is_prepared {
            return Err(Problem::Other);
        }
        let by_peer = known.is_none() && parts.is_by_peer();
        meaning = match meaning {
            Some(Meaning::Votes) if by_peer => Some(Meaning::GetsVote),
            Some(Meaning::Leader | Meaning::Candidate) if by_peer => Some(Meaning::Nothing),
            _ => meaning,
        };
        let node = server(parts.server, out);
        let peer = parts.peer().map(|peer| server(peer, out));
        let mut term = parts.term().or(parts.term_column);
        if self.logs_old_term && known.is_none() && meaning == Some(Meaning::Candidate) {
            term = term.map(|term| term.saturating_add(1));
        }
        let term = term.and_then(|term| u64::try_from(term).ok()).map(Term::new);
        let text = parts.text;
        let tokens = &parts.tokens[parts.after..];
        let said = Said { node, peer, by_peer, term, is_known: known.is_some(), tokens, text };
        self.say(meaning.unwrap_or(Meaning::Nothing), &said, parts.time_us, out);
        Ok(())
    }
}

fn server(number: i64, out: &mut Records) -> Node {
    out.node(&format!("S{number}"))
}

struct Said<'a> {
    node: Node,
    peer: Option<Node>,
    /// See [`Parts::is_by_peer`].
    by_peer: bool,
    term: Option<Term>,
    /// Whether the meaning of the words is known, and not guessed.
    is_known: bool,
    tokens: &'a [Token<'a>],
    text: &'a str,
}

impl Said<'_> {
    fn number(&self, names: &[&str]) -> Option<u64> {
        u64::try_from(number_after(self.tokens, names)?).ok()
    }

    fn position(&self, index: &[&str], term: &[&str]) -> Option<Position> {
        Some(Position { index: self.number(index)?, term: self.number(term).map(Term::new) })
    }
}

impl Lab {
    /// Adds the event of a line that fits a sentence with holes.
    fn sentence(&mut self, said: &sentence::Said<'_>, is_known: bool, line: &str, out: &mut Records) {
        // Only servers with a number have a letter before it. A user can also describe other programs.
        let mut named = |hole| {
            let name = said.values.get(hole)?;
            Some(if let Ok(number) = name.parse() { server(number, out) } else { out.node(name) })
        };
        let me = named(Hole::Me);
        let peer = named(Hole::Peer);
        let term = said.values.number(Hole::Term).map(Term::new);
        if said.interpretation.meaning == Meaning::SeveralLeaders {
            // The test says this after it has ended.
            let last = out.list.last().map(|record| (record.node, record.facts.cluster));
            if let Some((node, cluster)) = last {
                let facts = out.push(node, Found::Other(What::Noted));
                facts.cluster = cluster;
                facts.rivals_in = term;
            }
            return;
        }
        let Some(node) = me else { return };
        // Some students copy a sentence with its number. Then another line has a later term.
        let known_term = *self.term(node);
        let is_copied = said.interpretation.meaning == Meaning::Leader && known_term > term;
        let term = if is_copied { known_term } else { term };
        let time_us = line::topic_time(line).or_else(|| time::find(line));
        let tokens = tokens(line);
        let meaning = said.interpretation.meaning;
        let is_known = is_known && !is_copied;
        let said = Said { node, peer, by_peer: false, term, is_known, tokens: &tokens, text: line };
        self.say(meaning, &said, time_us, out);
    }

    /// Adds the event of a line, in the present run or in a new one.
    fn say(&mut self, meaning: Meaning, said: &Said<'_>, time_us: Option<u64>, out: &mut Records) {
        let Some(is_first) = self.runs.event(said.node, time_us, said.term, out) else {
            out.push(said.node, Found::Other(What::Noted));
            return;
        };
        if is_first {
            *self.term(said.node) = None;
        }
        // A bug of some students: a server that has lost an election still sends entries.
        let is_follower = |part: &[Token<'_>]| matches!(part, [Token::Word("state"), Token::Sign(_), Token::Word(role)] if begins(role, "follower"));
        let is_late = meaning == Meaning::SendsEntries && said.tokens.windows(3).any(is_follower);
        let meaning = if is_late { Meaning::Follower } else { meaning };
        self.event(meaning, said, out).fresh = is_first;
    }

    /// Looks at the words and terms of the whole file. Returns the latest term.
    fn look(&mut self, text: &str, out: &mut Records) -> Option<u64> {
        const LENGTH: usize = 100;
        const TOPICS: &str = "lead|vot|elect|candidate|majority";
        let mut stood = BTreeMap::new();
        let mut old = 0;
        let mut new = 0;
        let mut latest = None;
        let mut has_votes = false;
        let mut has_leader = false;
        let mut servers = BTreeSet::new();
        let mut unknown = 0;
        let mut example = None;
        for parts in text.lines().filter_map(|line| parts(line.trim())) {
            servers.insert(parts.server);
            let term = parts.term().or(parts.term_column);
            latest = latest.max(term);
            match (self.language.meaning(parts.said()), term) {
                (Some(Meaning::Candidate), Some(term)) => {
                    old += usize::from(term == 0);
                    stood.insert(parts.server, term);
                }
                (Some(Meaning::Leader), term) => {
                    has_leader = true;
                    if let Some(before) = stood.remove(&parts.server)
                        && let Some(term) = term
                    {
                        new += usize::from(before == term);
                        old += usize::from(before + 1 == term);
                    }
                }
                (Some(Meaning::Votes), _) => has_votes = true,
                (Some(_), _) => {}
                (None, _) => {
                    unknown += 1;
                    let is_good = has_phrase(&words(parts.said()), TOPICS);
                    example = example.max(Some((is_good, Reverse(unknown), parts.text)));
                }
            }
        }
        self.logs_old_term = old > new;
        // If the votes or the leaders are missing, the log may use other words for them. The file of a single server
        // may contain no leader.
        if let Some((.., line)) = example
            && (!has_votes || (!has_leader && servers.len() > 1))
        {
            out.notice(Notice::NotUnderstood(unknown, line.chars().take(LENGTH).collect()));
        }
        latest.and_then(|latest| u64::try_from(latest).ok())
    }

    fn term(&mut self, node: Node) -> &mut Option<Term> {
        if self.terms.len() <= node.place() {
            self.terms.resize(node.place() + 1, None);
        }
        &mut self.terms[node.place()]
    }

    /// Adds the event of a line. Returns its facts, so that the caller can add more.
    fn event<'a>(&mut self, meaning: Meaning, said: &Said<'_>, out: &'a mut Records) -> &'a mut LoggedFacts {
        let mut facts = LoggedFacts { term: said.term, is_guessed: !said.is_known, ..LoggedFacts::default() };
        let what = match meaning {
            Meaning::Nothing => return out.push(said.node, Found::Other(What::Noted)),
            Meaning::Stops => return out.push(said.node, Found::Other(What::Crashed)),
            Meaning::Starts => What::Restarted,
            Meaning::AsksForVote
            | Meaning::RefusesVote
            | Meaning::GetsVote
            | Meaning::SendsEntries
            | Meaning::GetsEntries => return self.message(meaning, facts.term, said, out),
            Meaning::State | Meaning::Log if has_phrase(&words(said.tokens), "restarted") => What::Restarted,
            _ => What::Changed,
        };
        match meaning {
            Meaning::Candidate => {
                facts.role = Some(Role::Candidate);
                // The term of a guessed line can be the one before the election.
                facts.vote = said.is_known.then_some(Vote::For(said.node));
            }
            Meaning::Leader => facts.role = Some(Role::Leader),
            Meaning::Follower => facts.role = Some(Role::Follower),
            // The term can be that of a message.
            Meaning::ResetsTimer => {
                facts.has_reset_timer = true;
                facts.term = None;
            }
            Meaning::HasNoLeader => facts.has_lost_leader = true,
            Meaning::Votes => facts.vote = said.peer.map(Vote::For),
            Meaning::State | Meaning::Log => {
                let vote = number_after(said.tokens, &["vf", "votedfor"]);
                facts.vote =
                    vote.map(|vote| if vote < 0 { Vote::NotYet } else { Vote::For(server(vote, out)) });
                facts.on_disk = has_phrase(&words(said.tokens), "saved|persist");
                let listed = entries(said.text, None, self.has_snapshots);
                let is_list = self.knows_entries && (said.text.contains("[{") || said.text.ends_with("[]"));
                if let (true, true, Some(index)) = (listed.entries.is_empty(), is_list, listed.last) {
                    facts.last = Some(Position { index, term: None });
                }
                // The line names its values.
                facts.is_guessed = !facts.on_disk;
                facts.log = if is_list { listed.entries } else { Vec::new() };
            }
            Meaning::Commits => {
                // Some students write `T` for the index.
                facts.term = None;
                (facts.commit_before, facts.commit) = commit_index(said.tokens);
                facts.is_guessed = !has_phrase(&words(said.tokens), "commitindex|commitidx")
                    && !has_phrase(&words(said.tokens), "commit index");
            }
            _ => {}
        }
        if facts.term.is_some() && meaning != Meaning::Starts {
            *self.term(said.node) = facts.term;
        }
        facts.cluster = out.cluster;
        let event = match meaning {
            Meaning::Votes if said.peer.is_some() => self.message(meaning, facts.term, said, out),
            _ => out.push(said.node, Found::Other(what)),
        };
        *event = facts;
        event
    }

    fn message<'a>(
        &mut self,
        meaning: Meaning,
        term: Option<Term>,
        said: &Said<'_>,
        out: &'a mut Records,
    ) -> &'a mut LoggedFacts {
        let Some(peer) = said.peer else { return out.push(said.node, Found::Other(What::Noted)) };
        let (kind, ok, sends) = match meaning {
            Meaning::AsksForVote => (MessageKind::Vote, None, true),
            Meaning::Votes => (MessageKind::VoteResponse, Some(true), true),
            Meaning::RefusesVote => (MessageKind::VoteResponse, Some(false), true),
            Meaning::GetsVote => (MessageKind::VoteResponse, Some(true), false),
            Meaning::GetsEntries => (MessageKind::Append, None, false),
            _ => (MessageKind::Append, None, true),
        };
        let sends = sends && !said.by_peer;
        let (from, to) = if sends { (said.node, peer) } else { (peer, said.node) };
        let term = term.or(*self.term(said.node));
        let mut message = Message { ok, ..Message::new(kind, Some(from), Some(to), term) };
        message.last = said.position(&["lli", "lastlogindex"], &["llt", "lastlogterm"]);
        if meaning == Meaning::SendsEntries {
            message.previous = said.position(&["pli", "prevlogindex"], &["plt", "prevlogterm"]);
            message.commit = said.number(&["lc", "leadercommit"]);
            if let Some(previous) = message.previous
                && self.knows_entries
            {
                let listed = entries(said.text, Some(previous.index), self.has_snapshots);
                message.entries = Some(listed.entries);
            }
        }
        let is_known = said.is_known || message.last.is_some() || message.previous.is_some();
        let facts = out.message(sends, message);
        facts.is_guessed = !is_known;
        facts
    }
}

/// The old and the new commit index in a line, after the word `commit`: `commitIndex 3 -> 5`.
fn commit_index(tokens: &[Token<'_>]) -> (Option<u64>, Option<u64>) {
    let is_commit = |token: &Token<'_>| matches!(token, Token::Word(word) if begins(word, "commit"));
    let Some(commit) = tokens.iter().position(is_commit) else { return (None, None) };
    let after = &tokens[commit + 1..];
    let (mut old, mut new) = (None, None);
    for (place, token) in after.iter().enumerate() {
        let Token::Number(number) = token else { continue };
        let follows_arrow = place > 0 && after[place - 1] == Token::Right;
        if follows_arrow && place > 1 && matches!(after[place - 2], Token::Number(_)) {
            old = new;
        }
        if new.is_none() || follows_arrow || matches!(after[place - 1], Token::Word("to" | "To")) {
            new = u64::try_from(*number).ok();
        }
    }
    (old, new)
}
