//! The values of an experiment on the page: its texts, its results, and the selected run.

use std::rc::Rc;

use recraft_experiment::{Chart, Dot, Form, Quantity, Results, Value};
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_worker::Flaw;

use crate::msg::RunOfCase;

/// How many earlier texts can be brought back.
const EARLIER_MAX: usize = 100;

/// The present text, and those before it.
#[derive(Debug, Default)]
pub struct Texts(Vec<String>);

impl Texts {
    pub fn present(&self) -> &str {
        self.0.last().map_or("", String::as_str)
    }

    /// The first one is the present text, and undo leads to the next one.
    pub fn of(latest_first: impl IntoIterator<Item = String>) -> Self {
        let mut texts: Vec<String> = latest_first.into_iter().take(EARLIER_MAX).collect();
        texts.reverse();
        Self(texts)
    }

    /// Undo leads to it after all other texts.
    pub fn add_oldest(&mut self, text: String) {
        if self.0.len() < EARLIER_MAX {
            self.0.insert(0, text);
        }
    }

    pub fn latest_first(&self) -> impl Iterator<Item = &String> {
        self.0.iter().rev()
    }

    pub fn put(&mut self, text: String) {
        if self.present() != text {
            self.0.push(text);
            self.0.drain(..self.0.len().saturating_sub(EARLIER_MAX));
        }
    }

    /// If the present text differs from this one only in empty space, it is no step for undo.
    pub fn respell(&mut self, text: &str) {
        if let Some(present) =
            self.0.last_mut().filter(|present| present.split_whitespace().eq(text.split_whitespace()))
        {
            text.clone_into(present);
        }
    }

    pub const fn can_undo(&self) -> bool {
        self.0.len() > 1
    }

    pub fn undo(&mut self) {
        if self.can_undo() {
            self.0.pop();
        }
    }

    /// An error with its line, because the sentences have no numbers of lines.
    pub fn problem(&self, flaw: &Flaw) -> String {
        let text = self.present().lines().nth(flaw.line as usize - 1).unwrap_or_default().trim();
        t!("Line {line}, “{text}”: {what}", line = flaw.line, text, what = flaw.what)
    }
}

/// An experiment with its results so far.
pub struct OpenExperiment {
    pub form: Rc<Form>,
    pub results: Results,
    pub chart: Rc<Chart>,
    pub selected: Option<RunOfCase>,
    /// How many texts the worker had refused before this one.
    pub refused_texts: u32,
}

impl OpenExperiment {
    /// The measure that the user has chosen for the experiment `before` stays, unless the text names another one now, or
    /// no longer has this one.
    pub fn new(form: Rc<Form>, before: Option<&Self>, refused_texts: u32) -> Self {
        let design = &form.design;
        let is_same = |before: &&Self| {
            before.form.design.quantity == design.quantity
                && before.form.design.until == design.until
                && design.measures(before.chart.quantity)
        };
        let quantity = before.filter(is_same).map_or(design.quantity, |before| before.chart.quantity);
        let results = Results::new(design);
        Self {
            chart: Rc::new(Chart::of(design, &results, quantity)),
            form,
            results,
            selected: None,
            refused_texts,
        }
    }

    pub fn add(&mut self, dots: Vec<Dot>) {
        self.results.extend(dots);
        if self.results.seeds() != self.chart.seeds {
            self.measure(self.chart.quantity);
        }
    }

    pub fn measure(&mut self, quantity: Quantity) {
        self.chart = Rc::new(Chart::of(&self.form.design, &self.results, quantity));
    }

    /// The row, the seed and the value of a run.
    pub fn words_of(&self, RunOfCase { case, nth }: RunOfCase) -> String {
        let design = &self.form.design;
        let quantity = self.chart.quantity;
        let value = match self.results.get(case, nth).and_then(|dot| dot.value(quantity)) {
            Some(value) => with_colon(design.title_of(quantity), self.chart.words(value)),
            None => t!("It did not apply").into(),
        };
        if design.varied.is_empty() {
            return t!("Seed {seed}. {value}", seed = design.seed(nth), value);
        }
        t!(
            "“{case}”, seed {seed}. {value}",
            case = design.cases[case].label(),
            seed = design.seed(nth),
            value
        )
    }
}

/// The place of the selected run among the dots of this row.
pub fn place_in(chart: &Chart, case: usize, selected: Option<RunOfCase>) -> Option<usize> {
    let selected = selected.filter(|selected| selected.case == case)?;
    chart.rows[case].dots.iter().position(|dot| dot.nth == selected.nth)
}

/// The run of a row that is so many places after the selected one. Without a selection, it is the median.
pub fn beside(chart: &Chart, case: usize, selected: Option<RunOfCase>, steps: isize) -> Option<RunOfCase> {
    let dots = &chart.rows[case].dots;
    let last = dots.len().checked_sub(1)?;
    let from = place_in(chart, case, selected);
    // The first press of an arrow key selects the median itself.
    let steps = if from.is_none() && steps.abs() <= 1 { 0 } else { steps };
    Some(RunOfCase { case, nth: dots[from.unwrap_or(last / 2).saturating_add_signed(steps).min(last)].nth })
}

/// The run with the worst value of all rows.
pub fn worst(chart: &Chart) -> Option<RunOfCase> {
    let dots =
        chart.rows.iter().enumerate().flat_map(|(case, row)| row.dots.iter().map(move |dot| (case, dot)));
    let (case, dot) = dots.filter(|(_, dot)| dot.value != Value::Missing).max_by_key(|(_, dot)| dot.value)?;
    Some(RunOfCase { case, nth: dot.nth })
}

/// The run of a row whose dot is nearest to this part of the axis.
pub fn nearest(chart: &Chart, case: usize, share: f32) -> Option<RunOfCase> {
    let dots = chart.rows[case].dots.iter().filter(|dot| dot.value != Value::Never);
    let nearest = dots.min_by_key(|dot| ((chart.axis.share(dot.value) - share).abs() * 1e6) as u32)?;
    Some(RunOfCase { case, nth: nearest.nth })
}

#[cfg(test)]
mod tests {
    use recraft_experiment::{Experiment, PlayOptions};

    use super::*;

    #[test]
    fn keys_and_the_pointer_reach_the_worst_run() {
        let text = "recraft scenario 1\nnodes 3\nseeds 9\nuntil c1 has a leader\nmeasure time until c1 has a leader within 5s\ncrash the leader of c1\n";
        let experiment = Experiment::read(text).unwrap();
        let mut played = OpenExperiment::new(Rc::new(Form::of(&experiment)), None, 0);
        played
            .add(experiment.play_all(&played.form.design, PlayOptions::default()).dots().cloned().collect());
        let chart = &played.chart;
        let dots = &played.chart.rows[0].dots;
        let median = beside(chart, 0, None, 1);
        assert_eq!(place_in(chart, 0, median), Some(4));
        assert_eq!(place_in(chart, 0, beside(chart, 0, median, -1)), Some(3));
        let worst = RunOfCase { case: 0, nth: dots[8].nth };
        assert_eq!(
            (beside(chart, 0, median, isize::MAX), nearest(chart, 0, 1.0)),
            (Some(worst), Some(worst))
        );
        let value = chart.words(dots[8].value);
        assert_eq!(played.words_of(worst), format!("Seed {}. Until c1 has a leader: {value}", worst.nth + 1));
    }

    #[test]
    fn undo_brings_back_the_experiment_of_an_earlier_visit() {
        let mut texts = Texts::of(["stored".into()]);
        texts.put("new".into());
        texts.respell("new\n");
        texts.put("new\n".into());
        texts.undo();
        assert_eq!((texts.present(), texts.can_undo()), ("stored", false));
    }
}
