//! The charts: responses to clients over time. A second copy of the run is played to measure them, a little
//! in each frame. This happens only while the charts are open.

use recraft_checks::lineage::Lineage;
use recraft_explain::words::environment::simulated;
use recraft_explain::words::outside::command_words;
use recraft_history::MarkKind;
use recraft_history::measure::{AfterFault, Bucket, Column, Figures, Latencies, Series};
use recraft_protocol::types::ClusterId;
use recraft_session::Session;

use crate::features::timeline::model::span;

/// The shortest time of a column, in microseconds.
const COLUMN_US_MIN: u64 = 100_000;
/// A shorter wait is normal latency, not an interruption.
const STARVES_US_MIN: u64 = 150_000;
/// How many columns the time axis has at most.
const COLUMNS_MAX: u64 = 120;
/// The table has the figures for this many faults, the last ones.
const FAULTS_MAX: usize = 12;
/// The kinds of marks that explain changes in the curves, with their CSS classes. Later ones are drawn over earlier ones.
const MARKS: [(MarkKind, &str); 7] = [
    (MarkKind::Election, "election"),
    (MarkKind::Members, "members"),
    (MarkKind::Split, "split"),
    (MarkKind::Merge, "merge"),
    (MarkKind::Mend, "mend"),
    (MarkKind::Fault, "fault"),
    (MarkKind::Violation, "violation"),
];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Charts {
    /// How much of the run has been measured, in percent.
    pub read: u64,
    /// The length of the time axis.
    pub span_us: u64,
    /// The length of a column, in microseconds.
    pub column_us: u64,
    /// The complete columns, from the beginning of the run.
    pub columns: Vec<Column>,
    /// The clusters that got requests, oldest first.
    pub clusters: Vec<Served>,
    pub now: Option<usize>,
    /// How many requests got a response in total.
    pub answered: u64,
    pub whole: Figures,
    /// The figures after the last faults, each with its words.
    pub faults: Vec<(String, Figures)>,
    /// The figures for the range that the user has chosen.
    pub range: Figures,
    /// The sentence that names latency, disks and patience.
    pub simulated: String,
    /// The time and the CSS class of each mark.
    pub marks: Vec<(u64, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served {
    pub cluster: ClusterId,
    pub hue: u16,
    /// How it served its clients: start, end and kind of each time range, in order.
    pub stretches: Vec<(u64, u64, Service)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Idle,
    Answers,
    /// Clients are waiting, but none of them gets a response.
    Starves,
}

impl Charts {
    /// The charts of the current branch, as far as it has been measured.
    pub fn of(session: &Session) -> Self {
        let history = session.history();
        let span_us = span(history.branch().head().at_us.max(history.moment().at_us));
        let Some(measurement) = session.measurement() else { return Self { span_us, ..Self::default() } };
        let series = measurement.series();
        let lineage = measurement.world().lineage();
        let group = group(series.bucket_us(), span_us);
        let column_us = series.bucket_us() * group;
        let over = (series.now_us() / column_us) as usize;
        let asked = asked(series, lineage);
        let buckets = series.buckets().chunks(group as usize).take(over);
        let columns: Vec<Column> = buckets.map(|buckets| column(buckets, &asked, column_us)).collect();
        let place = (history.moment().at_us / column_us) as usize;
        let meter = measurement.meter();
        let commands = history.run().commands;
        let fault = |fault: AfterFault| {
            let more = if fault.commands.len() > 1 { ", …" } else { "" };
            (command_words(&commands[fault.commands[0]].command, session.names()) + more, fault.figures)
        };
        let (from_us, until_us) = session.summed_up().unwrap_or((0, 1_000_000));
        Self {
            whole: meter.so_far(0, meter.now_us()),
            faults: meter.after_faults(commands.iter(), FAULTS_MAX).into_iter().map(fault).collect(),
            range: meter.so_far(from_us, until_us),
            simulated: simulated(session.world(), true),
            read: series.now_us() * 100 / history.branch().head().at_us.max(1),
            span_us,
            column_us,
            marks: marks(session, span_us),
            now: columns.len().checked_sub(1).map(|last| place.min(last)),
            columns,
            clusters: asked.iter().map(|&cluster| served(cluster, series, lineage, session)).collect(),
            answered: series.buckets().iter().map(|bucket| u64::from(bucket.done())).sum(),
        }
    }
}

/// Marks of the same kind that are close together become one.
fn marks(session: &Session, span_us: u64) -> Vec<(u64, &'static str)> {
    let hidden_from_us = session.hidden_from_us().unwrap_or(u64::MAX);
    let mut marks = Vec::new();
    for (kind, class) in MARKS {
        let mut free_from_us = 0;
        for mark in session.history().branch().marks().of(kind) {
            if (free_from_us..hidden_from_us).contains(&mark.first_us) {
                marks.push((mark.first_us, class));
                free_from_us = mark.first_us + span_us / COLUMNS_MAX;
            }
        }
    }
    marks
}

/// How many measuring intervals form a column.
fn group(bucket_us: u64, span_us: u64) -> u64 {
    COLUMN_US_MIN.max(span_us / COLUMNS_MAX).div_ceil(bucket_us)
}

/// The clusters that got requests.
fn asked(series: &Series, lineage: &Lineage) -> Vec<ClusterId> {
    let was_asked = |cluster: &ClusterId| {
        let in_bucket =
            |bucket: &Bucket| bucket.answered.contains_key(cluster) || bucket.starved.contains(cluster);
        series.buckets().iter().any(in_bucket)
    };
    lineage.iter().map(|record| record.cluster).filter(was_asked).collect()
}

fn column(buckets: &[Bucket], clusters: &[ClusterId], column_us: u64) -> Column {
    let answered = |cluster: &ClusterId| {
        let each = buckets.iter().filter_map(|bucket| bucket.answered.get(cluster));
        each.map(|&count| u64::from(count)).sum::<u64>()
    };
    let mut latencies = Latencies::default();
    buckets.iter().for_each(|bucket| latencies.join(&bucket.latencies));
    Column {
        rates: clusters.iter().map(|cluster| answered(cluster) * 1_000_000 / column_us).collect(),
        latency_us: latencies.quantile(50).zip(latencies.quantile(99)),
    }
}

fn served(cluster: ClusterId, series: &Series, lineage: &Lineage, session: &Session) -> Served {
    let bucket_us = series.bucket_us();
    let (born_us, ended_us) =
        lineage.get(cluster).map_or((0, None), |record| (record.born_us, record.ended_us));
    let until_us = ended_us.unwrap_or(u64::MAX).min(series.now_us());
    let mut stretches: Vec<(u64, u64, Service)> = Vec::new();
    for (place, bucket) in series.buckets().iter().enumerate() {
        let from_us = (place as u64 * bucket_us).max(born_us);
        let to_us = ((place as u64 + 1) * bucket_us).min(until_us);
        let service = match (bucket.answered.contains_key(&cluster), bucket.starved.contains(&cluster)) {
            (true, _) => Service::Answers,
            (false, true) => Service::Starves,
            (false, false) => Service::Idle,
        };
        if from_us >= to_us {
            continue;
        }
        put(&mut stretches, (from_us, to_us, service));
    }
    let told = |&(from_us, to_us, service): &(u64, u64, Service)| {
        let passing = service == Service::Starves && to_us - from_us < STARVES_US_MIN;
        (from_us, to_us, if passing { Service::Answers } else { service })
    };
    let mut lasting = Vec::new();
    stretches.iter().map(told).for_each(|stretch| put(&mut lasting, stretch));

    Served { cluster, hue: session.hue_of(cluster), stretches: lasting }
}

/// Adds a time range. If it has the same kind as the last one, the two become one.
fn put(stretches: &mut Vec<(u64, u64, Service)>, next: (u64, u64, Service)) {
    match stretches.last_mut().filter(|last| last.2 == next.2) {
        Some(last) => last.1 = next.1,
        None => stretches.push(next),
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::types::NodeId;
    use recraft_session::{Action, Preset, Travel};
    use recraft_sim::command::Command;

    use super::*;
    use crate::ui::draw::{parts, round_up, tick};

    fn session_under_load() -> Session {
        let mut session = Session::new(Preset::Three, 5);
        session.act(Action::Do(Command::Load { clients: 6, pause_us: 10_000 }));
        session.history_mut().play_to(4_000_000);
        session
    }

    fn measured(session: &mut Session) -> Charts {
        while session.measure_on() {}
        Charts::of(session)
    }

    #[test]
    fn charts_are_empty_until_measured_and_then_count_all_responses() {
        let mut session = session_under_load();
        assert!(session.measurement().is_none());
        assert_eq!((Charts::of(&session).read, Charts::of(&session).columns.len()), (0, 0));
        let charts = measured(&mut session);
        assert_eq!(charts.read, 100);
        assert_eq!(charts.answered, session.world().statistics().client_answers);
        let in_columns: u64 =
            charts.columns.iter().map(|column| column.rate() * charts.column_us / 1_000_000).sum();
        assert!(in_columns + 20 >= charts.answered && in_columns <= charts.answered, "{in_columns}");
        assert_eq!(charts.columns.len(), 40);
        assert!(charts.columns[39].latency_us.is_some_and(|(median, p99)| median > 20_000 && p99 >= median));
    }

    #[test]
    fn charts_show_how_long_clients_wait_without_a_response() {
        let mut session = session_under_load();
        for node in [1, 2] {
            session.act(Action::Do(Command::Crash { node: NodeId(node) }));
        }
        session.history_mut().play_to(6_000_000);
        let charts = measured(&mut session);
        let served = &charts.clusters[0];
        let &(from_us, until_us, last) = served.stretches.last().unwrap();
        assert_eq!((last, until_us), (Service::Starves, 6_000_000));
        assert!((3_900_000..=4_300_000).contains(&from_us), "{from_us}");
        let [(words, after)] = &charts.faults[..] else { panic!("both crashes are one fault") };
        assert_eq!(
            (words.as_str(), after.from_us, after.without_leader.us),
            ("crash n1, …", 4_000_000, 2_000_000)
        );
        assert!(after.longest_gap.is_some_and(|gap| gap.is_open && gap.us > 1_800_000));
        session.act(Action::SumUp { from_us: 0, until_us: 3_000_000 });
        let healthy = Charts::of(&session).range;
        assert!(
            healthy.longest_gap.is_some_and(|gap| gap.us < 150_000),
            "the first election is no gap: {healthy:?}"
        );
        assert!(charts.columns[55].latency_us.is_none() && charts.columns[55].rate() == 0);
    }

    #[test]
    fn charts_show_the_current_branch() {
        let mut session = session_under_load();
        let before = measured(&mut session);
        session.act(Action::Travel(Travel::To(2_000_000)));
        assert_eq!(measured(&mut session).columns, before.columns, "what was played stays charted");
        session.act(Action::Do(Command::Load { clients: 0, pause_us: 0 }));
        session.history_mut().play_to(4_000_000);
        let after = measured(&mut session);
        assert_eq!(after.columns[..19], before.columns[..19]);
        assert!(after.columns[30..].iter().all(|column| column.rate() == 0));
        assert_eq!(after.clusters[0].stretches.last().unwrap().2, Service::Idle);
    }

    #[test]
    fn the_timeline_is_divided_at_round_numbers() {
        for head_us in [1, 1_200_000, 1_700_000, 2_500_000, 3_500_000, 5_000_000, 7_000_000, 9_000_000_000] {
            let span_us = span(head_us);
            let part = span_us / parts(span_us);
            assert_eq!((round_up(part), part * parts(span_us)), (part, span_us), "{span_us}");
        }
        assert_eq!((tick(2_000_000), tick(500_000)), ("2 s".into(), "500 ms".into()));
    }
}
