//! Every step of every lesson, story and kind of practice question, as the page shows it.

use recraft_history::lesson::{Says, Script, Shown};
use recraft_scene::compose::frame;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::view::{Covered, View};
use recraft_script::lesson::script;
use recraft_script::library::Entry;
use recraft_script::practice::question;
use recraft_sim::world::World;

/// The stage beside a caption in a window of 1440 × 900, and above it in one of 390 × 844.
pub(crate) const STAGES: [(f32, f32); 2] = [(1100.0, 730.0), (390.0, 345.0)];
/// How many questions of each kind are drawn.
const QUESTIONS: u64 = 4;

pub(crate) struct Step {
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) world: World,
    pub(crate) view: View,
    pub(crate) is_question: bool,
}

impl Step {
    /// The picture after all movements have ended.
    pub(crate) fn picture(&self, (width, height): (f32, f32)) -> Scene {
        let corner = if width > 500.0 { (46.0, 106.0) } else { (156.0, 62.0) };
        let view = View { width, height, covered: Covered { corner, top: 0.0 }, ..self.view };
        let mut motion = Motion::new();
        let mut scene = Scene::default();
        for _ in 0..5 {
            scene = frame(&self.world, &view, &mut motion, 0.5);
        }
        if self.is_question {
            scene.hush();
        }
        scene
    }
}

pub(crate) fn all() -> impl Iterator<Item = Step> {
    let told = Entry::all().into_iter().filter(|entry| !entry.is_earlier());
    let told = told.flat_map(|entry| steps(entry.name(), &entry.lesson().script, false));
    let asked = Entry::all_practice().into_iter().flat_map(|kind| {
        let made = (0..QUESTIONS).filter_map(|seed| Some((seed, question(&kind.text(), seed)?)));
        let own = made.flat_map(|(seed, made)| {
            steps(&format!("practice-{}-{seed}", kind.name()), &script(made.report), true)
        });
        own.collect::<Vec<_>>()
    });
    told.chain(asked)
}

fn steps(name: &str, script: &Script, is_practice: bool) -> Vec<Step> {
    let (mut world, mut done, mut terms) = (World::new(script.run.setup.clone()), 0, is_practice);
    let mut steps = Vec::new();
    for beat in &script.beats {
        done = script.run.play_to(&mut world, done, beat.at);
        let text = match &beat.says {
            Says::Caption { text, shows, .. } => {
                terms = shows.contains(&Shown::Terms);
                text.clone()
            }
            Says::Question { text, choices, .. } => format!("{text} [{}]", choices.join(" | ")),
            Says::Answer { text, because, whys } => {
                format!("{text}. {} [{}]", because.as_deref().unwrap_or_default(), whys.join(" | "))
            }
        };
        let is_question = matches!(beat.says, Says::Question { .. });
        let view =
            View { terms, tidy: true, slow: true, asks: is_practice && is_question, ..View::default() };
        let name = format!("{name}.{:02}", steps.len() + 1);
        steps.push(Step { name, text, world: world.clone(), view, is_question });
    }
    steps
}
