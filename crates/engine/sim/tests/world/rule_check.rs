//! The check of changed rules: it gives the example that a teacher would give, and accuses no correct rule.

use recraft_checks::Property;
use recraft_protocol::rules::Rule;
use recraft_rules::{text_of, usual};
use recraft_search::explore::Shard;
use recraft_search::explore::hunt::{Find, Found};
use recraft_search::explore::rule_check::RuleCheck;
use recraft_search::search_job::Report;
use recraft_sim::command::CommandKind;

/// An example, with the most that it may have.
#[derive(Clone, Copy)]
struct Size {
    nodes: usize,
    entries: u64,
    /// The first command sets the rules, and the second one starts the first election.
    commands: usize,
}

fn longest_log(find: &Find) -> u64 {
    let world = find.run.play(find.at_us);
    world.servers().map(|server| server.durable().log.last().index).max().unwrap()
}

fn short_example(rules: &str) -> Find {
    RuleCheck::new(rules, 1).play_short_runs(&mut |_| {}).expect(rules)
}

fn plain_example(rules: &str, size: Size) -> Find {
    let find = short_example(rules);
    let commands = &find.run.commands;
    assert_eq!(find.run.setup.nodes().count(), size.nodes, "{rules}");
    assert!(longest_log(&find) <= size.entries, "{rules}: {} entries", longest_log(&find));
    assert!(commands.len() <= size.commands, "{rules}: {commands:?}");
    assert!(commands.iter().all(|timed| timed.command.kind() != CommandKind::AdminRequest), "{rules}");
    find
}

fn violates(rules: &str, property: Property, size: Size) {
    let find = plain_example(rules, size);
    assert_eq!(find.what, Found::Violated(property), "{rules}");
    let world = find.run.play(find.at_us);
    let violation = world.checks().first_violation().expect(rules);
    assert_eq!((violation.property, violation.at_us), (property, find.at_us), "{rules}");
}

/// The example says that a client waits for 30 seconds beside a majority. A replay must show this.
fn stalls(rules: &str, says: &str, size: Size) {
    let find = plain_example(rules, size);
    assert!(matches!(&find.what, Found::Stuck(what) if what.contains(says)), "{rules}: {:?}", find.what);
    let world = find.run.play(find.run.last_command_us() + 30_000_000);
    assert!(2 * world.servers().filter(|server| server.is_up()).count() > size.nodes, "{rules}");
    assert_eq!(world.partition(), None, "{rules}");
    assert!(world.clients().any(|client| client.outstanding.is_some()), "{rules}");
}

const fn three_nodes(entries: u64, commands: usize) -> Size {
    Size { nodes: 3, entries, commands }
}

#[test]
#[ignore = "slow"]
fn a_rule_that_needs_all_nodes_is_refuted_with_one_crash() {
    let reached = "function reached(matched) { return Math.min(...matched); }";
    stalls(reached, "no response to “put x = 1”", three_nodes(2, 4));
    let wins = "function wins(votes, members) { return votes.length === members.length; }";
    stalls(wins, "no node becomes leader", three_nodes(1, 4));
}

#[test]
fn a_rule_of_recraft_that_needs_all_nodes_is_refuted_too() {
    for rules in [
        "function quorumAfterAdding(members, oldQuorum) { return members.length; }",
        "function winsDuringSplit(votes, parts) { return parts.every((part) => part.every((n) => votes.includes(n))); }",
        "function commitsDuringSplit(step, have, members, subcluster) { return have.length === members.length; }",
    ] {
        let what = short_example(rules).what;
        assert!(
            matches!(&what, Found::Stuck(what) if what.contains("that is a majority")),
            "{rules}: {what:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn wrong_rules_for_votes_are_refuted_with_three_nodes() {
    let vote = |logs: &str| {
        format!(
            "function vote(me, candidate) {{
               if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
               {logs}
             }}"
        )
    };
    violates(&vote("return true;"), Property::LeaderCompleteness, three_nodes(2, 6));
    let longest = vote("return candidate.last.index >= me.last.index;");
    violates(&longest, Property::LeaderCompleteness, three_nodes(3, 7));
    let only_longer = vote(
        "if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
         return candidate.last.index > me.last.index;",
    );
    stalls(&only_longer, "All 3 nodes are up and connected. But no node becomes leader", three_nodes(0, 3));
}

#[test]
#[ignore = "slow"]
fn other_wrong_rules_for_elections_are_refuted_with_three_nodes() {
    violates("function wins(votes, members) { return true; }", Property::ElectionSafety, three_nodes(2, 3));
    let survives = "function survives(field) { return field !== \"votedFor\"; }";
    violates(survives, Property::NoDoubleVote, three_nodes(1, 6));
    let forgets = "function forgetsVote(me, message) { return message.term >= me.term; }";
    violates(forgets, Property::NoDoubleVote, three_nodes(1, 4));
    let unstable = plain_example("function restartsTimer(event) { return false; }", three_nodes(2, 3));
    assert!(matches!(unstable.what, Found::Stuck(what) if what.ends_with("n1 does not stay leader")));
}

#[test]
#[ignore = "slow"]
fn wrong_rules_for_commits_are_refuted_with_three_nodes() {
    let at_once = "function reached(matched) { return Math.max(...matched); }";
    violates(at_once, Property::CommittedOnQuorum, three_nodes(1, 2));
    let figure_8 = "function commits(me, entry) { return true; }";
    violates(figure_8, Property::LeaderCompleteness, three_nodes(3, 8));
    let only_own = "function commits(me, entry) { return entry.term === me.term && me.log[me.commit + 1].term === me.term; }";
    stalls(only_own, "no response", three_nodes(2, 6));
}

#[test]
fn a_rule_that_stalls_and_is_unsafe_is_shown_as_unsafe() {
    let too_far =
        "function acknowledges(me, message) { return message.previous.index + message.entries.length + 2; }";
    violates(too_far, Property::CommittedOnQuorum, three_nodes(4, 12));
}

#[test]
#[ignore = "slow"]
fn an_example_has_more_than_three_nodes_only_if_it_needs_them() {
    let two_votes = "function wins(votes, members) { return votes.length >= 2; }";
    violates(two_votes, Property::ElectionSafety, Size { nodes: 5, entries: 2, commands: 5 });
    let half = "function wins(votes, members) { return votes.length >= members.length / 2; }";
    violates(half, Property::ElectionSafety, Size { nodes: 4, entries: 2, commands: 4 });
}

#[test]
fn correct_rules_pass_even_if_they_are_slow() {
    let rewritten = [
        "function reached(matched) {
           return Math.max(...matched.filter((own) => 2 * matched.filter((other) => other >= own).length > matched.length));
         }",
        "function wins(votes, members) { return 2 * votes.length >= members.length + 1; }",
    ];
    // The slow rules for `wins` and `reached` need all nodes.
    let is_correct =
        |wrong: &&usual::Usual| !wrong.is_found && !matches!(wrong.rule, Rule::Wins | Rule::Reached);
    let slow = usual::ALL.iter().filter(is_correct).map(|wrong| wrong.text);
    for (rules, index) in Rule::ALL.map(text_of).into_iter().chain(rewritten).chain(slow).zip(0..) {
        // Each rule plays another part of the runs.
        let check = RuleCheck { shard: Shard { index, of: 30 }, ..RuleCheck::new(rules, 1) };
        assert_eq!(check.play_short_runs(&mut |_| {}), None, "{rules}");
    }
}

#[test]
fn a_check_plays_as_many_runs_as_it_says() {
    let check = RuleCheck { shard: Shard { index: 0, of: 50 }, ..RuleCheck::new(text_of(Rule::Vote), 1) };
    let mut last = None;
    assert_eq!(check.play(&mut |report| last = Some(report)), None);
    assert_eq!(last, Some(Report::Looked(check.effort().all() / 50)));
}
