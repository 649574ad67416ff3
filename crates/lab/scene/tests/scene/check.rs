//! A check that looks at many steps, and collects what is wrong with them. `library.rs` gives it the steps.

use std::any::type_name_of_val;
use std::panic::{AssertUnwindSafe, catch_unwind};

use recraft_scene::scene::Scene;

use crate::steps::Step;

/// A complaint or `None` for each case that a check has looked at.
pub(crate) type Found = Vec<Option<String>>;

type OfStep = dyn FnMut(&Step, &mut Found);
type OfPicture = dyn FnMut(&Step, &Scene, &mut Found);

enum Look {
    AtStep(Box<OfStep>),
    AtPicture(Box<OfPicture>),
}

pub(crate) struct Check {
    /// The path of the function that has made it, such as `truth::equal_logs_look_equal`.
    pub(crate) name: &'static str,
    /// With fewer cases, it could pass only because it no longer finds what it looks for.
    least_cases: usize,
    look: Look,
    cases: usize,
    complaints: Vec<String>,
}

impl Check {
    /// A check of each picture of each step.
    pub(crate) fn of_pictures(
        least_cases: usize,
        look: impl FnMut(&Step, &Scene, &mut Found) + 'static,
    ) -> Self {
        Self::new(type_name_of_val(&look), least_cases, Look::AtPicture(Box::new(look)))
    }

    /// A check that does not need the pictures of the stage.
    pub(crate) fn of_steps(least_cases: usize, look: impl FnMut(&Step, &mut Found) + 'static) -> Self {
        Self::new(type_name_of_val(&look), least_cases, Look::AtStep(Box::new(look)))
    }

    fn new(closure: &'static str, least_cases: usize, look: Look) -> Self {
        let name = closure.trim_start_matches("scene::").trim_end_matches("::{{closure}}");
        Self { name, least_cases, look, cases: 0, complaints: Vec::new() }
    }

    pub(crate) fn look_at(&mut self, step: &Step, pictures: &[Scene]) {
        match &mut self.look {
            Look::AtStep(look) => {
                let found = caught(|found| look(step, found));
                self.cases += found.len();
                self.complaints.extend(complaints(found, &step.name, step));
            }
            Look::AtPicture(look) => {
                for scene in pictures {
                    let found = caught(|found| look(step, scene, found));
                    self.cases += found.len();
                    self.complaints.extend(complaints(
                        found,
                        &format!("{} at {}", step.name, scene.width),
                        step,
                    ));
                }
            }
        }
    }

    /// Accepts any number of cases, because a sample of the steps may have none.
    pub(crate) fn for_sample(self) -> Self {
        Self { least_cases: 0, ..self }
    }

    /// Why it has failed, with at most so many complaints. `None` if it has passed.
    pub(crate) fn failure(&self, listed_max: usize) -> Option<String> {
        let Self { name, least_cases, cases, complaints, .. } = self;
        if !complaints.is_empty() {
            let listed = complaints[..complaints.len().min(listed_max)].join("\n  ");
            return Some(format!("{name}: {} of {cases} cases are wrong\n  {listed}", complaints.len()));
        }
        if cases < least_cases {
            return Some(format!("{name}: only {cases} cases, but it needs {least_cases}"));
        }
        None
    }
}

/// A panic is one more complaint, so that it names its step and does not stop the other checks.
fn caught(look: impl FnOnce(&mut Found)) -> Found {
    let mut found = Found::new();
    if catch_unwind(AssertUnwindSafe(|| look(&mut found))).is_err() {
        found.push(Some("the check has panicked".to_owned()));
    }
    found
}

fn complaints(found: Found, place: &str, step: &Step) -> Vec<String> {
    found.into_iter().flatten().map(|what| format!("{place}: {what} ({:.30})", step.text)).collect()
}
