//! Reads and plays [experiments](recraft_experiment).

use recraft_experiment::export::{self, Format};
use recraft_experiment::{
    Design, Dot, Experiment, Form, Quantity, Replay, Results, from_run, with_comparison,
};
use recraft_search::explore::Shard;
use recraft_sim::codec_of_choice;
use recraft_sim::run::Run;

use crate::ask::Answer;
use crate::serve::{EVERY_MS, flaws};

/// If a text has errors, the answer to each of these is [`Answer::Checked`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WhatIf {
    /// Turn a run into an experiment with a comparison: [`Finding::Form`].
    FromRun { run: Run },
    /// Read an experiment: [`Finding::Form`].
    Read { text: String },
    /// Play this part of its runs: [`Finding::Dots`].
    Play { text: String, shard: Shard },
    /// Play one run, so that the user can watch it: [`Finding::Replay`].
    Replay { text: String, case: usize, nth: u32 },
    /// Write these results as a file: [`Answer::Written`].
    Export { design: Design, dots: Vec<Dot>, quantity: Quantity, format: Format },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    Form(Form),
    /// More runs are finished. `last` says whether these are the last ones.
    Dots {
        dots: Vec<Dot>,
        last: bool,
    },
    Replay(Replay),
}

codec_of_choice!(WhatIf {
    0 => FromRun { run },
    1 => Read { text },
    2 => Play { text, shard },
    3 => Replay { text, case, nth },
    4 => Export { design, dots, quantity, format },
});
codec_of_choice!(Finding { 0 => Form(form), 1 => Dots { dots, last }, 2 => Replay(replay) });

pub(crate) fn serve(request: WhatIf, now_ms: &dyn Fn() -> f64, answer: &mut dyn FnMut(Answer)) {
    let last = match request {
        WhatIf::FromRun { run } => {
            return serve(WhatIf::Read { text: with_comparison(from_run(&run)) }, now_ms, answer);
        }
        WhatIf::Read { text } => {
            Experiment::read(&text).map(|experiment| Answer::WhatIf(Finding::Form(Form::of(&experiment))))
        }
        WhatIf::Play { text, shard } => {
            Experiment::read(&text).map(|experiment| Answer::WhatIf(play(experiment, shard, now_ms, answer)))
        }
        WhatIf::Replay { text, case, nth } => Experiment::read(&text).map(|mut experiment| {
            experiment
                .replay(case, nth)
                .map_or(Answer::Misunderstood, |replay| Answer::WhatIf(Finding::Replay(replay)))
        }),
        WhatIf::Export { design, dots, quantity, format } => {
            let mut results = Results::new(&design);
            results.extend(dots);
            Ok(Answer::Written(export::write(&design, &results, quantity, format)))
        }
    };
    answer(last.unwrap_or_else(|errors| Answer::Checked(flaws(errors))));
}

/// Each worker plays all cases of its seeds, because cases can differ much in their length. Returns the last dots.
fn play(
    mut experiment: Experiment,
    shard: Shard,
    now_ms: &dyn Fn() -> f64,
    answer: &mut dyn FnMut(Answer),
) -> Finding {
    let mut dots = Vec::new();
    let mut said_ms = f64::NEG_INFINITY;
    for nth in (0..experiment.seeds()).filter(|&nth| u64::from(nth) % shard.of.max(1) == shard.index) {
        dots.extend((0..experiment.case_count()).filter_map(|case| experiment.play(case, nth, || false)));
        if now_ms() - said_ms >= EVERY_MS {
            said_ms = now_ms();
            answer(Answer::WhatIf(Finding::Dots { dots: std::mem::take(&mut dots), last: false }));
        }
    }
    Finding::Dots { dots, last: true }
}

#[cfg(test)]
mod tests {
    use recraft_experiment::PlayOptions;
    use recraft_sim::codec;

    use super::*;
    use crate::{Request, Team};

    const TEXT: &str = "recraft scenario 1\nnodes 3\nseeds 7\nuntil c1 has a leader\nload 2 clients, pausing 30ms\nwait 300ms\n\
        measure longest gap within 1s\nvary \"Fault\"\ncase \"none\"\ncase \"leader\" crash the leader of c1\nend\n";

    #[test]
    fn any_number_of_workers_gets_the_results_of_the_threads() {
        let experiment = Experiment::read(TEXT).unwrap();
        let design = experiment.design();
        let native = experiment.play_all(&design, PlayOptions::default());
        assert!(native.is_complete() && native.dots().count() == 14);
        for workers in [1, 3, 8] {
            let request = Request::WhatIf(WhatIf::Play { text: TEXT.into(), shard: Shard::WHOLE });
            let (mut team, parts) = Team::divide(&request, workers);
            let mut results = Results::new(&design);
            let mut lasts = Vec::new();
            for (place, part) in parts.iter().enumerate().rev() {
                crate::serve_many_runs(&codec::write(part), &|| 0.0, &mut |bytes| {
                    let Some(Answer::WhatIf(Finding::Dots { dots, last })) =
                        team.hear(place, codec::read_own(bytes).unwrap())
                    else {
                        panic!("not dots");
                    };
                    results.extend(dots);
                    lasts.push(last);
                });
            }
            assert_eq!(results, native, "{workers} workers");
            assert_eq!(lasts.iter().position(|last| *last), Some(lasts.len() - 1));
        }
    }
}
