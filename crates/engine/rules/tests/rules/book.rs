//! The switches of the rulebook, and how they are read back.

use recraft_protocol::mistakes::{AnyMistake, Mistake, Mistakes};
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::Settings;
use recraft_rules::book::{
    Line, LineSet, Protocol, Rulebook, clashing_helper, function_without, own_function, with_function,
};
use recraft_rules::{ChangedRules, text_of};

const OWN_VOTE: &str = "// Mine.\nfunction vote(me, candidate) { return free(me); }\nconst free = (me) => me.votedFor === null;\n";

fn only_off(off: impl Into<LineSet>) -> Rulebook {
    Rulebook { off: off.into(), edited: LineSet::EMPTY }
}

fn making(mistake: Mistake, code: &str) -> Protocol {
    Protocol {
        settings: Settings { mistakes: Mistakes::only(mistake), ..Settings::default() },
        code: code.into(),
    }
}

#[test]
fn every_mistake_and_every_function_has_a_line() {
    for mistake in AnyMistake::all() {
        assert!(Line::of_mistake(mistake).is_some(), "{mistake}");
    }
    for rule in Rule::ALL {
        assert!(!LineSet::of_function(rule).is_empty(), "{rule:?}");
    }
    for line in Line::ALL {
        assert_eq!(Line::named(line.name()), Some(line));
        assert_eq!(line.has_switch(), line.harm().is_some(), "{line:?}");
    }
}

#[test]
fn every_combination_within_a_function_is_read_back() {
    for rule in Rule::ALL {
        for off in LineSet::of_function(rule).subsets() {
            assert_eq!(Protocol::without(off).rulebook(), only_off(off), "{rule:?}");
            let text = function_without(rule, off);
            let code = ChangedRules::read(&text).unwrap_or_else(|flaw| panic!("{flaw:?}: {text}"));
            assert_eq!(code.flaw(rule), None, "{text}");
            // No function can see whether C_new is appended.
            assert_eq!(code.rulebook(), only_off(off.without(Line::StayJoint)), "{text}");
        }
    }
}

#[test]
fn a_switch_changes_no_other_line_and_leaves_nothing_behind() {
    let lines: Vec<Line> = Line::ALL.into_iter().filter(|line| line.has_switch()).collect();
    for order in [lines.clone(), lines.iter().rev().copied().collect()] {
        let mut protocol = Protocol::default();
        let mut off = LineSet::EMPTY;
        for &line in &lines {
            protocol.switch(line, false);
            off = off.with(line);
            assert_eq!(protocol.rulebook(), only_off(off), "{line:?} off");
        }
        for line in order {
            protocol.switch(line, true);
            off = off.without(line);
            assert_eq!(protocol.rulebook(), only_off(off), "{line:?} on");
        }
        assert_eq!(protocol, Protocol::default());
    }
}

#[test]
fn a_mistake_without_its_own_line_is_shown_as_two_lines() {
    let pairs = [
        (Mistake::VoteForStaleLog, [Line::LastTerm, Line::LastIndex]),
        (Mistake::MajorityOffByOne, [Line::MajorityVotes, Line::MajorityCopies]),
    ];
    for (mistake, [first, second]) in pairs {
        let mut protocol = making(mistake, "");
        assert_eq!(protocol.rulebook(), only_off([first, second]));
        protocol.switch(first, true);
        assert_eq!(protocol, Protocol::without([second].into()));
    }
}

#[test]
fn a_correct_function_overrides_a_mistake_until_its_line_is_switched() {
    let mut protocol = making(Mistake::ForgetVoteAtRestart, text_of(Rule::Survives));
    assert_eq!(protocol.rulebook(), Rulebook::default());
    protocol.switch(Line::KeepLog, false);
    assert_eq!(protocol, making(Mistake::ForgetLogAtRestart, ""));
}

#[test]
fn switches_leave_the_readers_own_function_alone() {
    let mut protocol = Protocol { code: OWN_VOTE.into(), ..Protocol::default() };
    let edited = LineSet::of_function(Rule::Vote);
    protocol.switch(Line::LastTerm, false);
    assert_eq!(protocol.code, OWN_VOTE);

    protocol.switch(Line::KeepTerm, false);
    assert_eq!(protocol.rulebook(), Rulebook { off: [Line::KeepTerm].into(), edited });
    let code = ChangedRules::read(&protocol.code).unwrap();
    assert_eq!(own_function(&code, Rule::Vote).as_deref(), Some(OWN_VOTE));

    assert_eq!(
        ChangedRules::read(&with_function(&protocol.code, Rule::Vote, "")).unwrap().rulebook(),
        only_off([Line::KeepTerm])
    );
    protocol.switch(Line::KeepTerm, true);
    assert_eq!(protocol.code, OWN_VOTE);
    assert_eq!(with_function(OWN_VOTE, Rule::Vote, ""), "");
}

#[test]
fn comments_and_spaces_do_not_make_a_function_the_readers_own() {
    let book = |text: &str| ChangedRules::read(text).unwrap().rulebook();
    assert_eq!(
        book("function accepts(me,message){ /* always */ return true; }"),
        only_off([Line::PreviousEntry])
    );
    let hidden = "/* function accepts(me, message) { return true; } */ function accepts(me, message) { return false; }";
    assert_eq!(book(hidden), Rulebook { off: LineSet::EMPTY, edited: [Line::PreviousEntry].into() });
}

#[test]
fn without_sessions_a_repeated_command_is_applied_again() {
    let mut protocol = Protocol::default();
    protocol.settings.extensions.sessions = false;
    assert_eq!(protocol.rulebook(), only_off([Line::ApplyOnce]));
    protocol.switch(Line::ApplyOnce, true);
    assert_eq!(protocol, Protocol::default());
}

#[test]
fn a_helper_that_another_rule_uses_is_not_replaced_unnoticed() {
    let accepts = "function accepts(me, message) { return free(me); }\nconst free = (me) => true;\n";
    assert_eq!(clashing_helper(OWN_VOTE, Rule::Accepts, accepts).as_deref(), Some("free"));
    assert_eq!(clashing_helper(OWN_VOTE, Rule::Vote, &OWN_VOTE.replace("null", "1")), None);
    assert_eq!(
        clashing_helper(OWN_VOTE, Rule::Accepts, &accepts.replace("true", "me.votedFor === null")),
        None
    );
}

#[test]
fn later_code_changes_only_its_own_lines_and_functions() {
    let own = |code: &str| Protocol { code: code.into(), ..Protocol::default() };
    let own_wins = own("function wins(votes, members) { return votes.length > 7; }");
    let own_vote = own(OWN_VOTE);
    let without = |line| Protocol::without([line].into());
    let [wins, vote] = [Rule::Wins, Rule::Vote].map(LineSet::of_function);
    for (earlier, later, off, edited) in [
        (
            without(Line::OneVote),
            without(Line::LastTerm),
            [Line::OneVote, Line::LastTerm].into(),
            LineSet::EMPTY,
        ),
        (own_wins.clone(), without(Line::LastTerm), [Line::LastTerm].into(), wins),
        (without(Line::LastTerm), own_wins.clone(), [Line::LastTerm].into(), wins),
        (own_wins, own_vote.clone(), LineSet::EMPTY, wins.union(vote)),
        (own_vote.clone(), without(Line::LastTerm), LineSet::EMPTY, vote),
        (without(Line::LastTerm), own_vote, LineSet::EMPTY, vote),
    ] {
        let code = earlier.with_same_changes(&Protocol::default(), &later.code);
        assert_eq!(own(&code).rulebook(), Rulebook { off, edited }, "{code}");
    }
}

#[test]
fn a_later_function_with_a_helper_leaves_an_earlier_edit_alone() {
    let own = |code: &str| Protocol { code: code.into(), ..Protocol::default() };
    let edited = OWN_VOTE.replace("=== null", "!== 777");
    let wins =
        "function wins(votes, members) { return many(votes); }\nconst many = (votes) => votes.length > 7;\n";
    let code = own(&edited).with_same_changes(&own(OWN_VOTE), &with_function(OWN_VOTE, Rule::Wins, wins));
    assert_eq!(code, with_function(&edited, Rule::Wins, wins));
}
