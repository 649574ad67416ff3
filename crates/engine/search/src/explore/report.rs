//! The results of a campaign or of some of its shards. You can combine the reports of different shards.

use serde::{Deserialize, Serialize};

use super::campaign::{Campaign, Shard};
use super::summary::Summary;

/// The results of some shards of a campaign. Reports are stored as JSON, so that each machine can write its
/// own.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    pub campaign: Campaign,
    /// The shards that were played.
    pub shards: Vec<Shard>,
    pub summary: Summary,
    /// The total time on all machines, in seconds of real time.
    pub elapsed_seconds: f64,
}

impl Report {
    /// Combines the reports of different shards of one campaign.
    ///
    /// # Errors
    /// If there are no reports, if they are from different campaigns, or if a run would count twice.
    pub fn combine(reports: &[Self]) -> Result<Self, String> {
        let (first, others) = reports.split_first().ok_or("there is no report to combine")?;
        let mut total = first.clone();
        for report in others {
            if report.campaign != total.campaign {
                let why = "the reports are of different campaigns: seed, runs and knobs must be the same";
                return Err(why.into());
            }
            for &shard in &report.shards {
                let overlaps = |other: &&Shard| overlap(shard, **other);
                if let Some(&other) = total.shards.iter().find(overlaps) {
                    return Err(format!("the shards {other} and {shard} have runs in common"));
                }
            }
            total.shards.extend(&report.shards);
            total.summary.merge(&report.summary);
            total.elapsed_seconds += report.elapsed_seconds;
        }
        total.shards.sort_unstable();
        Ok(total)
    }

    /// Whether the report contains every run of the campaign.
    #[must_use]
    pub const fn is_whole(&self) -> bool {
        self.summary.runs == self.campaign.runs
    }
}

/// Whether two shards contain the same runs. They do if their indexes have the same remainder, divided by the
/// greatest common divisor of their `of`.
const fn overlap(one: Shard, other: Shard) -> bool {
    let (mut a, mut b) = (one.of, other.of);
    while b != 0 {
        (a, b) = (b, a % b);
    }
    a == 0 || one.index % a == other.index % a
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(campaign: &Campaign, shard: &str) -> Report {
        let shard = shard.parse().unwrap();
        let mut summary = Summary::default();
        campaign.numbers(shard).for_each(|nth| summary.add(nth, &campaign.explore(nth)));
        Report { campaign: campaign.clone(), shards: vec![shard], summary, elapsed_seconds: 1.0 }
    }

    #[test]
    fn the_reports_of_all_shards_add_up_to_the_whole_campaign() {
        let campaign = Campaign::new(5, 9);
        let kept = |shard| serde_json::to_string(&report(&campaign, shard)).unwrap();
        let read: Vec<Report> =
            ["1/3", "0/3", "2/3"].map(kept).iter().map(|json| serde_json::from_str(json).unwrap()).collect();
        let total = Report::combine(&read).unwrap();
        assert!(total.is_whole() && !read[0].is_whole());
        assert_eq!(total.summary, report(&campaign, "0/1").summary);
        assert_eq!(total.shards.len(), 3);
    }

    #[test]
    fn overlapping_or_unrelated_reports_cannot_be_combined() {
        let report = |seed, shards: &[&str]| Report {
            campaign: Campaign::new(seed, 12),
            shards: shards.iter().map(|shard| shard.parse().unwrap()).collect(),
            summary: Summary::default(),
            elapsed_seconds: 0.0,
        };
        let combine = |one, other| Report::combine(&[one, other]).map(|_| ());
        assert_eq!(combine(report(1, &["0/2"]), report(1, &["1/2"])), Ok(()));
        assert_eq!(combine(report(1, &["0/2"]), report(1, &["1/4", "3/4"])), Ok(()));
        let why = combine(report(1, &["0/2"]), report(2, &["1/2"])).unwrap_err();
        assert!(why.contains("different campaigns"), "{why}");
        for (one, other) in [("0/2", "0/2"), ("0/2", "2/4"), ("1/2", "0/3"), ("0/1", "5/7")] {
            let why = combine(report(1, &[one]), report(1, &[other])).unwrap_err();
            assert_eq!(why, format!("the shards {one} and {other} have runs in common"));
        }
        assert_eq!(Report::combine(&[]), Err("there is no report to combine".into()));
    }
}
