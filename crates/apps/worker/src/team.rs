//! Several workers share a search through random runs.
//!
//! They share the seeds of an experiment, too, and all their dots count. In a search, each worker plays a part of the series, and stops at the first run that reaches the goal. The result is the
//! run with the lowest number. So it is the same for any number of workers. A worker that has found a run makes
//! it shorter at once. The page learns of the run when no other worker can find an earlier one.

use recraft_search::explore::Shard;
use recraft_search::explore::hunt::Hunt;
use recraft_search::explore::rule_check::RuleCheck;
use recraft_search::search_job::{Report, SearchJob};

use crate::{Answer, Finding, Request, WhatIf};

/// What the workers of one request have reported so far.
#[derive(Clone, Debug)]
pub struct Team {
    members: Vec<Member>,
    /// Whether the found run was reported.
    told: bool,
}

#[derive(Clone, Debug, Default)]
struct Member {
    /// How many runs it has played without a result.
    looked: u64,
    /// Whether it has played all its runs without a result.
    is_done: bool,
    /// The number of the run that it has found, and its latest report with this run.
    found: Option<(u64, Report)>,
}

impl Team {
    /// Divides a request among at most this many workers. Returns their requests. Only searches through random
    /// runs and experiments have several parts.
    #[must_use]
    pub fn divide(request: &Request, workers: u64) -> (Self, Vec<Request>) {
        let parts = match request {
            Request::SearchJob(SearchJob::Hunt(hunt)) => {
                let of = workers.min(hunt.runs).max(1);
                let part = |index| Hunt { shard: Shard { index, of }, ..hunt.clone() };
                (0..of).map(part).map(SearchJob::Hunt).map(Request::SearchJob).collect()
            }
            Request::SearchJob(SearchJob::RuleCheck(check)) => {
                let of = workers.max(1);
                let part = |index| RuleCheck { shard: Shard { index, of }, ..check.clone() };
                (0..of).map(part).map(SearchJob::RuleCheck).map(Request::SearchJob).collect()
            }
            Request::WhatIf(WhatIf::Play { text, .. }) => {
                let part =
                    |index| WhatIf::Play { text: text.clone(), shard: Shard { index, of: workers.max(1) } };
                (0..workers.max(1)).map(part).map(Request::WhatIf).collect()
            }
            _ => vec![request.clone()],
        };
        (Self { members: vec![Member::default(); parts.len()], told: false }, parts)
    }

    /// Takes an answer of a worker. Returns what the workers together answer now, if there is something new.
    pub fn hear(&mut self, place: usize, answer: Answer) -> Option<Answer> {
        if let Answer::WhatIf(Finding::Dots { dots, last }) = answer {
            self.members.get_mut(place)?.is_done = last;
            return Some(Answer::WhatIf(Finding::Dots {
                dots,
                last: self.members.iter().all(|member| member.is_done),
            }));
        }
        let Answer::Report(report) = answer else { return Some(answer) };
        if self.members.len() == 1 {
            return Some(Answer::Report(report));
        }
        let member = self.members.get_mut(place)?;
        match &report {
            Report::Looked(runs) => member.looked = *runs,
            Report::Found { find, .. } => member.found = find.nth.map(|nth| (nth, report.clone())),
            Report::Nothing { .. } => member.is_done = true,
            _ => {}
        }
        self.sum_up(place, report).map(Answer::Report)
    }

    fn sum_up(&mut self, place: usize, report: Report) -> Option<Report> {
        let Some((first, nth)) = self.first_find() else {
            let all_done = self.members.iter().all(|member| member.is_done);
            let looked = self.members.iter().map(|member| member.looked).sum();
            return Some(if all_done { report } else { Report::Looked(looked) });
        };
        if (0..self.members.len()).any(|other| other != first && self.can_find_before(other, nth)) {
            return None;
        }
        if !std::mem::replace(&mut self.told, true) {
            return self.members[first].found.as_ref().map(|(_, found)| found.clone());
        }
        (place == first).then_some(report)
    }

    /// The worker that has found the run with the lowest number so far, and this number.
    fn first_find(&self) -> Option<(usize, u64)> {
        let found = |(place, member): (usize, &Member)| Some((place, member.found.as_ref()?.0));
        self.members.iter().enumerate().filter_map(found).min_by_key(|(_, nth)| *nth)
    }

    /// Whether this worker can still find a run with a lower number.
    fn can_find_before(&self, place: usize, nth: u64) -> bool {
        let member = &self.members[place];
        let next = place as u64 + member.looked * self.members.len() as u64;
        member.found.is_none() && !member.is_done && next < nth
    }

    /// Whether the result can still depend on this worker. Otherwise, the page ends its work.
    #[must_use]
    pub fn needs(&self, place: usize) -> bool {
        self.first_find().is_none_or(|(first, nth)| place == first || self.can_find_before(place, nth))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use recraft_protocol::mistakes::{Mistake, Mistakes};
    use recraft_search::explore::hunt::{Faults, Find, Goal};
    use recraft_sim::codec;

    use super::*;
    use crate::serve_many_runs;

    fn request(mistake: Option<Mistake>, runs: u64) -> Request {
        Request::SearchJob(SearchJob::Hunt(Hunt {
            goal: Goal::AnythingWrong,
            seed: 4,
            runs,
            shard: Shard::WHOLE,
            faults: Faults::ALL,
            mistakes: mistake.map_or(Mistakes::NONE, Mistakes::only),
            rules: String::new(),
            extensions: None,
            replays_max: 20,
        }))
    }

    /// What the team answers if worker `slow` reports only when the others have finished or wait for it.
    fn answers(request: &Request, workers: u64, slow: usize) -> Vec<Report> {
        let (mut team, parts) = Team::divide(request, workers);
        let mut waiting: Vec<VecDeque<Answer>> = parts.iter().map(all_answers).collect();
        let mut told = Vec::new();
        loop {
            let has_news = |&place: &usize| !waiting[place].is_empty() && team.needs(place);
            let next =
                (0..parts.len()).filter(has_news).min_by_key(|&place| (place == slow, waiting[place].len()));
            let Some(place) = next else { return told };
            let answer = waiting[place].pop_front().unwrap();
            if let Some(Answer::Report(report)) = team.hear(place, answer) {
                told.push(report);
            }
        }
    }

    fn all_answers(request: &Request) -> VecDeque<Answer> {
        let mut answers = VecDeque::new();
        let clock = std::cell::Cell::new(0.0);
        let now_ms = || clock.replace(clock.get() + 1_000.0);
        serve_many_runs(&codec::write(request), &now_ms, &mut |bytes| {
            answers.push_back(codec::read(bytes).unwrap());
        });
        answers
    }

    fn found(told: &[Report]) -> &Find {
        match told.last() {
            Some(Report::Found { find, last: true }) => find,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    #[ignore = "slow"]
    fn any_number_of_workers_finds_the_same_run() {
        let search = |seed| {
            let mut request = request(Some(Mistake::VoteForStaleLog), 100);
            if let Request::SearchJob(SearchJob::Hunt(hunt)) = &mut request {
                hunt.seed = seed;
            }
            (answers(&request, 1, 0), request)
        };
        let finds_late = |(alone, _): &(Vec<Report>, Request)| found(alone).nth.unwrap() > 3;
        let (alone, request) =
            (1..30).map(search).find(finds_late).expect("the first runs do not fail, so the order matters");
        for workers in 2..=5 {
            for slow in 0..workers as usize {
                let told = answers(&request, workers, slow);
                assert_eq!(found(&told), found(&alone), "{workers} workers, of which {slow} is slow");
                let raw = told.iter().find(|report| matches!(report, Report::Found { .. }));
                assert!(alone.contains(raw.unwrap()), "no other run is shown before");
                assert_eq!(told.iter().filter(|report| report.is_last()).count(), 1);
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn any_number_of_workers_finds_the_same_example_for_a_rule() {
        let rules = "function vote(me, candidate) { return me.votedFor === null && candidate.last.index >= me.last.index; }";
        let request = Request::SearchJob(SearchJob::RuleCheck(RuleCheck::new(rules, 1)));
        let alone = answers(&request, 1, 0);
        assert!(found(&alone).nth > Some(3), "the first runs do not fail, so the order matters");
        for slow in 0..3 {
            assert_eq!(found(&answers(&request, 3, slow)), found(&alone), "{slow} is slow");
        }
    }

    #[test]
    fn the_progress_counts_the_runs_of_all_workers() {
        let told = answers(&request(None, 10), 3, 1);
        let looked: Vec<u64> = told
            .iter()
            .filter_map(|report| if let Report::Looked(runs) = report { Some(*runs) } else { None })
            .collect();
        assert!(looked.is_sorted() && looked.last() == Some(&10), "{looked:?}");
        assert_eq!(told.last(), Some(&Report::Nothing { all: false }));
    }

    #[test]
    fn other_requests_have_one_part() {
        let check = Request::Check { text: String::new() };
        assert_eq!(Team::divide(&check, 8).1, [check]);
        assert_eq!(Team::divide(&request(None, 3), 8).1.len(), 3, "no worker without a run");
    }
}
