//! What if? An experiment plays one scenario in a few cases and with many seeds, and says what the runs show.
//!
//! ```
//! use recraft_experiment::{Chart, Experiment, PlayOptions};
//!
//! let text = r#"recraft scenario 1
//! seeds 10
//! nodes 3
//! vary "Election timeout"
//!   case "short" set election timeout 150ms to 300ms
//!   case "long" set election timeout 1s to 2s
//! end
//! until c1 has a leader
//! measure time until c1 has a leader within 10s
//! crash the leader of c1
//! "#;
//! let experiment = Experiment::read(text).unwrap();
//! let design = experiment.design();
//! let results = experiment.play_all(&design, PlayOptions::default());
//! let chart = Chart::of(&design, &results, design.quantity);
//! assert!(chart.verdict.starts_with("The median is lower for “short”"));
//! ```
//!
//! # The words
//!
//! | Word | Meaning |
//! | --- | --- |
//! | block | the lines from `vary` to `end` |
//! | case | one line `case` from each block (for the grammar: a *combination*). It is a plain scenario, and one *row* of the chart |
//! | place | a position in a list or among the lines, counted from 0 |
//! | `nth` | the place of a seed. All cases have the same seeds |
//! | run | one case, played with one seed |
//! | [`Dot`] | what a run has measured: a [`Value`] for each [`Quantity`] |
//! | window | the time that the line `measure` names. What is still open at its end gets one more window, except for `time until` |
//! | does not recover | the run has no value within that limit: [`Value::Never`] |
//! | does not apply | a line was impossible with this seed, such as the crash of a leader that does not exist |
//!
//! # The way of an experiment
//!
//! 1. **Text.** The text is the only state. It is a file, or [`from_run`] writes it for the run on the stage, or
//!    [`outage::from_log`] for an outage of a real cluster. A link, undo and a reload need nothing else.
//! 2. **Worker.** The page (`src/features/what_if`) neither reads nor measures an experiment. It sends the text to a worker
//!    (`crates/apps/worker/src/what_if.rs`), where [`Experiment::read`] turns each case into a scenario.
//! 3. **Form.** The worker answers with a [`Form`]: the lines as sentences with fields, and offers such as "vary the
//!    latency". Each change gives a whole new text, which starts again at step 1. The form also has the [`Design`], which
//!    says what is compared and measured.
//! 4. **Runs.** The page asks for all seeds, and `src/work.rs` divides them among its workers. [`Experiment::play`] gives each
//!    run to the [player](recraft_scenario::player) of the language, whose [meter](recraft_history::measure) takes the figures.
//!    The command line (`crates/apps/cli/src/what_if.rs`) has no form, and threads instead of workers: [`Experiment::play_all`].
//! 5. **Dots.** Only the dot of a run is kept. To show a run, [`Experiment::replay`] plays it again.
//! 6. **Results.** The dots arrive in any order, and [`Results`] puts them in their places. On the page, `OpenExperiment` in
//!    `what_if/model.rs` keeps them.
//! 7. **Chart.** A [`Chart`] sums up the results for one quantity: the [`Quantiles`] of each row, and a verdict in sentences
//!    (`verdict.rs`, `comparison.rs`, and `real.rs` for real outages).
//!    [`drawing`] places its dots and marks. The page writes these as elements
//!    (`what_if/chart.rs`), and [`export`] as SVG. It also writes the table, CSV and JSON.
//!
//! # What always holds
//!
//! - A dot depends only on the text, the case and the seed. So the results are the same on any number of threads.
//! - A seed counts only if it and all earlier ones are finished in every case. Bad runs take longer, so the runs that happen
//!   to be finished would look too good.
//! - A verdict needs all runs. It calls a median lower only if the two 95 % intervals are apart.
//! - Outages of a real program get a verdict only if the lab was compared with this program: see `program.rs`.
//! - There are no means. A run that does not recover has a rank, but no number.
//! - Only the grammar reads the language. This crate gets the meaning of each line, and the places of its values, from
//!   [`recraft_scenario::source`].

mod chart;
mod comparison;
mod design;
pub mod drawing;
mod experiment;
pub mod export;
mod form;
pub mod outage;
mod program;
mod quantity;
mod real;
mod results;
mod roles;
mod run;
mod threads;
mod verdict;

pub use chart::{Axis, Chart, Quantiles, Row, Sample, Unrecovered};
pub use design::{Case, Design, Until};
pub use experiment::Experiment;
pub use form::{FIELD, Field, Form, Offer, Sentence, Variation, VariedCase, with_comparison};
pub use real::Real;
pub use recraft_scenario::model::Quantity;
pub use results::{Dot, Impossible, Results, Value};
pub use roles::from_run;
pub use run::Replay;
pub use threads::PlayOptions;
