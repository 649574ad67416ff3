//! `recraft figure-5`: Figure 5 of the ReCraft paper as a table. For each change of a cluster's size, it
//! shows how many votes the intermediate configuration of ReCraft needs. It compares this with joint
//! consensus, in the best and in the worst order of responses.

use std::fmt::Write as _;

use clap::Args;
use recraft_protocol::quorum::SizeChange;

use crate::files::print;
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The size of the largest cluster
    #[arg(long, default_value_t = 9, value_name = "N", value_parser = clap::value_parser!(u16).range(2..=99))]
    sizes: u16,
    /// Print one JSON object on each line
    #[arg(long)]
    json: bool,
}

fn line(change: SizeChange) -> String {
    let SizeChange { from, to, recraft, joint_at_best, joint_at_worst } = change;
    let votes = recraft.map_or_else(|| "-".into(), |votes| votes.to_string());
    let more =
        |joint: usize| recraft.map_or_else(String::new, |votes| format!("{:+}", votes as i64 - joint as i64));
    format!(
        "{from:>4} → {to:<3} {votes:>8} {joint_at_best:>11} {joint_at_worst:>12} {:>9} {:>10}\n",
        more(joint_at_best),
        more(joint_at_worst)
    )
}

fn rows(largest: usize) -> impl Iterator<Item = SizeChange> {
    let pairs = (1..=largest).flat_map(move |from| (1..=largest).map(move |to| (from, to)));
    pairs.filter(|(from, to)| from != to).map(|(from, to)| SizeChange::of(from, to))
}

pub(crate) fn run(options: &Options) -> Verdict {
    let rows = rows(usize::from(options.sizes));
    if options.json {
        for row in rows {
            let line = serde_json::to_string(&row).unwrap_or_default();
            print(&format!("{line}\n"));
        }
        return Verdict::Held;
    }
    let mut table = String::from(
        "The votes that a membership change needs (ReCraft paper, Figure 5), and how many more ReCraft needs than joint consensus.\n\
         \"-\": at least a quorum of the members is removed, so ReCraft needs more than one request.\n\n",
    );
    let _ = writeln!(
        table,
        "{:>10} {:>8} {:>11} {:>12} {:>9} {:>10}",
        "members", "ReCraft", "joint best", "joint worst", "vs. best", "vs. worst"
    );
    for row in rows {
        table += &line(row);
    }
    print(&table);
    Verdict::Held
}

#[cfg(test)]
mod tests {
    use recraft_protocol::quorum::majority;

    use super::*;

    #[test]
    fn the_change_of_figure_1_needs_four_votes() {
        let row = SizeChange::of(2, 5);
        assert_eq!((row.recraft, row.joint_at_best, row.joint_at_worst), (Some(4), 3, 5));
    }

    #[test]
    fn recraft_never_needs_more_votes_than_joint_consensus_at_worst() {
        for row in rows(25) {
            if let Some(votes) = row.recraft {
                assert!(
                    votes >= row.joint_at_best.min(majority(row.to)) && votes <= row.joint_at_worst,
                    "{row:?}"
                );
            }
        }
        assert_eq!(SizeChange::of(5, 2).recraft, None);
    }

    /// Checks the numbers with sets of nodes. Every set of `recraft` new members overlaps with every majority
    /// of the old members. With one vote fewer, this is not true.
    #[test]
    fn the_quorum_is_the_smallest_that_overlaps_every_old_majority() {
        for row in rows(8) {
            let Some(votes) = row.recraft else { continue };
            let sets =
                |of: usize, size: usize| (0u32..1 << of).filter(move |set| set.count_ones() as usize == size);
            let meets = |size: usize| {
                sets(row.from, majority(row.from)).all(|old| sets(row.to, size).all(|new| old & new != 0))
            };
            assert!(meets(votes), "{row:?}");
            assert!(votes == majority(row.to) || !meets(votes - 1), "{row:?}");
        }
    }
}
