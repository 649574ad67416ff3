//! Every step of every lesson, story and kind of practice question, as the page shows it.

use recraft_lesson::{BeatText, Cue, Lesson};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::question;
use recraft_scene::compose::frame;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::staging::Staging;
use recraft_scene::view::View;
use recraft_sim::world::World;

/// The stage above a caption, in windows of 1280 × 720 and 390 × 844.
pub(crate) const STAGES: [(f32, f32); 2] = [(1280.0, 500.0), (390.0, 600.0)];
/// The usual stage in a window of 375 × 553.
pub(crate) const SHORT_STAGE: (f32, f32) = (375.0, 300.0);
/// How many questions of each kind are drawn.
const QUESTIONS: u64 = 4;

pub(crate) struct Step {
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) world: World,
    pub(crate) view: View,
    pub(crate) cue: Cue,
    pub(crate) is_question: bool,
}

impl Step {
    /// The picture after all movements have ended.
    pub(crate) fn picture(&self, (width, height): (f32, f32)) -> Scene {
        self.picture_in(&View { width, height, ..self.view })
    }

    pub(crate) fn picture_in(&self, view: &View) -> Scene {
        let mut motion = Motion::new();
        let mut scene = Scene::default();
        for _ in 0..5 {
            scene = frame(&self.world, view, &self.cue, &mut motion, 0.5);
            // All further frames would be the same.
            if motion.is_settled() {
                break;
            }
        }
        if self.is_question {
            scene.hide_answers();
        }
        scene
    }
}

pub(crate) fn all() -> impl Iterator<Item = Step> {
    of(Entry::all(), Entry::all_templates())
}

/// The steps of these scenarios, and of questions of these kinds.
pub(crate) fn of(told: Vec<Entry>, kinds: Vec<Entry>) -> impl Iterator<Item = Step> {
    let told = told.into_iter().filter(|entry| !entry.is_earlier());
    let told = told.flat_map(|entry| steps(entry.name(), entry.lesson(), None));
    let asked = kinds.into_iter().flat_map(|kind| {
        let made = (0..QUESTIONS).filter_map(|seed| Some((seed, question(&kind.text(), seed)?)));
        let own = made.flat_map(|(seed, made)| {
            steps(&format!("practice-{}-{seed}", kind.name()), &Lesson::of(script(made.report)), Some(&kind))
        });
        own.collect::<Vec<_>>()
    });
    told.chain(asked)
}

/// `template` is that of a practice question.
fn steps(name: &str, lesson: &Lesson, template: Option<&Entry>) -> Vec<Step> {
    let script = &lesson.script;
    let (mut world, mut done) = (World::new(script.run.setup.clone()), 0);
    let mut steps = Vec::new();
    for (place, (beat, cue)) in script.beats.iter().zip(script.cues()).enumerate() {
        done = script.run.play_to(&mut world, done, beat.at);
        let world = if beat.flashback().is_some() { script.world_at(place) } else { world.clone() };
        let text = match &beat.says {
            BeatText::Caption { text, .. } => text.clone(),
            BeatText::Question { text, choices, .. } => format!("{text} [{}]", choices.join(" | ")),
            BeatText::Answer { text, because, whys } => {
                format!("{text}. {} [{}]", because.as_deref().unwrap_or_default(), whys.join(" | "))
            }
        };
        let mut staging = Staging::of_beat(lesson, place, cue);
        staging.terms |= template.is_some_and(|template| !template.is_of_chapter());
        let stage = View { slow: true, asks: template.is_some() && staging.is_question, ..View::default() };
        let view = staging.view(&world, &stage);
        let Staging { cue, is_question, .. } = staging;
        let name = format!("{name}.{:02}", steps.len() + 1);
        steps.push(Step { name, text, world, view, cue, is_question });
    }
    steps
}
