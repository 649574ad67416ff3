//! Pictures and animations for documents and web pages. They are SVG without scripts, and adapt to light and
//! dark mode.
//!
//! An [`Animation`] takes scenes, each with its time. It finds each mark again in the next scene by its
//! identity, such as "node n2" or "message m17". It writes each mark only once, with the moments at which its
//! movement changes. So the size of an animation depends on what moves, not on the number of frames. An
//! animation with one scene is a still picture.
//!
//! [`record`] turns the output of [`crate::paint`] into shapes, [`track`] finds the important moments, and
//! [`write`] writes the elements.

mod colours;
mod record;
mod track;
mod write;

use std::mem::discriminant;

use recraft_i18n::xml::{escape, svg_language};

use crate::geometry::{Point, pt};
use crate::palette::Theme;
use crate::scene::{Mark, Scene, Swarm};
use crate::svg::{FONTS, number};

use record::{Shape, record};
use write::{End, Writer};

pub use colours::Colours;

/// The style sheet of an animation, for readers who ask for reduced motion.
const STILL: &str =
    "<style>@media(prefers-reduced-motion:reduce){.moves{display:none}.rests{display:inline}}</style>";

#[derive(Clone, Debug, Default)]
pub struct Animation {
    size: (f32, f32),
    /// The start of each scene, in milliseconds.
    times: Vec<u32>,
    /// All marks, from the back to the front.
    actors: Vec<Actor>,
}

/// A mark that appears in several scenes.
#[derive(Clone, Debug)]
struct Actor {
    key: String,
    /// The scenes in which it appears, with its anchor in each.
    at: Vec<(usize, Point)>,
    parts: Vec<Part>,
}

/// A shape of an actor that appears in several scenes. Its place is relative to the actor's anchor.
#[derive(Clone, Debug)]
struct Part {
    key: String,
    shapes: Vec<(usize, Shape)>,
}

impl Animation {
    /// An empty animation of this size.
    #[must_use]
    pub fn new(width: f32, height: f32) -> Self {
        Self { size: (width, height), ..Self::default() }
    }

    /// A still picture.
    #[must_use]
    pub fn still(scene: &Scene) -> Self {
        let mut animation = Self::new(scene.width, scene.height);
        animation.push(0, scene);
        animation
    }

    /// Adds a scene that starts at this time. Add scenes in order.
    pub fn push(&mut self, at_ms: u32, scene: &Scene) {
        let frame = self.times.len();
        self.times.push(at_ms);
        let mut keys = Keys::default();
        let mut place = 0;
        for mark in scene.marks.iter().flat_map(one_by_one) {
            let (name, anchor) = identity(&mark);
            let key = keys.next(name);
            let is_message = matches!(mark, Mark::Flight(_) | Mark::Swarm(_));
            let single = scene.with_only(vec![mark]);
            let shapes = record(&single, anchor);
            if shapes.is_empty() {
                continue;
            }
            // It does not matter which of two messages is in front, and a message must keep its way.
            let behind = self.actors[..place].iter().position(|actor| is_message && actor.key == key);
            let new = || Actor { key: key.clone(), at: Vec::new(), parts: Vec::new() };
            let own =
                behind.unwrap_or_else(|| place_of(&mut self.actors, place, |actor| actor.key == key, new));
            self.actors[own].add(frame, anchor, shapes);
            place = place.max(own + 1);
        }
    }

    #[must_use]
    pub const fn scene_count(&self) -> usize {
        self.times.len()
    }

    /// The number of shapes in all scenes together. Its memory grows with this number.
    #[must_use]
    pub fn shape_count(&self) -> usize {
        self.actors.iter().flat_map(|actor| &actor.parts).map(|part| part.shapes.len()).sum()
    }

    /// The animation as an SVG document, in the colours of this theme. `None` means light or dark, as the
    /// reader prefers. It repeats after `length_ms`. Screen readers read its title. Readers who ask for reduced
    /// motion see the last scene, which stands still.
    #[must_use]
    pub fn svg(&self, length_ms: u32, title: &str, theme: Option<Theme>) -> String {
        let mut colours = Colours::new(theme);
        let mut body = self.body(length_ms, &mut colours);
        if self.times.len() > 1 {
            let rest = self.last().body(1, &mut colours);
            // The attribute is for programs that do not know style sheets.
            body =
                format!("{STILL}<g class=\"moves\">{body}</g><g class=\"rests\" display=\"none\">{rest}</g>");
        }
        document(self.size, title, &colours, &body)
    }

    /// The last scene alone.
    fn last(&self) -> Self {
        let last = self.times.len() - 1;
        let part = |part: &Part| {
            let (_, shape) = part.shapes.last().filter(|(frame, _)| *frame == last)?;
            Some(Part { key: part.key.clone(), shapes: vec![(0, shape.clone())] })
        };
        let actor = |actor: &Actor| {
            let &(_, anchor) = actor.at.last().filter(|(frame, _)| *frame == last)?;
            let parts = actor.parts.iter().filter_map(part).collect();
            Some(Actor { key: actor.key.clone(), at: vec![(0, anchor)], parts })
        };
        let actors = self.actors.iter().filter_map(actor).collect();
        Self { size: self.size, times: vec![0], actors }
    }

    /// Only the elements of the animation, for a document with other elements.
    #[must_use]
    pub fn body(&self, length_ms: u32, colours: &mut Colours) -> String {
        Writer::new(&self.times, length_ms, End::Repeats, colours).actors(&self.actors)
    }

    /// The same elements, but they play only once. Then the last scene stays.
    #[must_use]
    pub fn body_once(&self, colours: &mut Colours) -> String {
        Writer::new(&self.times, self.length_once_ms(), End::Stays, colours).actors(&self.actors)
    }

    /// The time after which nothing changes any more in [`Self::body_once`].
    #[must_use]
    pub fn length_once_ms(&self) -> u32 {
        // The last scene needs a time of its own.
        self.times.last().map_or(0, |last| last + 10)
    }
}

/// An SVG document with these elements. They must have been written with the same colours.
#[must_use]
pub fn document((width, height): (f32, f32), title: &str, colours: &Colours, body: &str) -> String {
    let (width, height) = (number(width), number(height));
    let language = svg_language();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\"{language} \
         font-family=\"{FONTS}\" fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\"><title>{}</title>{}\
         <rect width=\"100%\" height=\"100%\" class=\"ground\"/>{body}</svg>\n",
        escape(title),
        colours.style()
    )
}

impl Actor {
    fn add(&mut self, frame: usize, anchor: Point, shapes: Vec<Shape>) {
        self.at.push((frame, anchor));
        let mut keys = Keys::default();
        let mut place = 0;
        for shape in shapes {
            let key = keys.next(shape.identity());
            place = place_of(
                &mut self.parts,
                place,
                |part| part.key == key,
                || Part { key: key.clone(), shapes: Vec::new() },
            );
            self.parts[place].shapes.push((frame, shape));
            place += 1;
        }
    }
}

/// The place of an item in a list that is in drawing order. It must cover what was drawn before it. So if the list has it
/// only further back, or not at all, a new one comes right after that.
fn place_of<T>(
    items: &mut Vec<T>,
    after: usize,
    is_it: impl Fn(&T) -> bool,
    new: impl FnOnce() -> T,
) -> usize {
    let ahead = items[after..].iter().position(&is_it).map(|found| after + found);
    ahead.unwrap_or_else(|| {
        items.insert(after, new());
        after
    })
}

/// Numbers items with the same name, in the order in which they appear.
#[derive(Default)]
struct Keys(Vec<(String, usize)>);

impl Keys {
    fn next(&mut self, name: String) -> String {
        let Some((_, count)) = self.0.iter_mut().find(|(known, _)| *known == name) else {
            self.0.push((name.clone(), 1));
            return name;
        };
        *count += 1;
        format!("{name}#{count}")
    }
}

/// Splits messages that are drawn together, because each has its own identity.
fn one_by_one(mark: &Mark) -> Vec<Mark> {
    match mark {
        Mark::Swarm(swarm) => {
            let alone = |speck: &_| Mark::Swarm(Swarm { specks: vec![*speck], ..swarm.clone() });
            swarm.specks.iter().map(alone).collect()
        }
        mark => vec![mark.clone()],
    }
}

/// The identity of a mark, which is the same in the next scene, and its anchor.
fn identity(mark: &Mark) -> (String, Point) {
    match mark {
        Mark::Hull(hull) => (format!("hull {}", hull.cluster), Point::default()),
        Mark::Group(group) => (format!("group {} {}", group.node, group.is_dashed), Point::default()),
        Mark::Island(island) => (format!("island {}", island.node), island.frame.centre()),
        Mark::Board(mark) => mark.identity(),
        Mark::Ballots(it) => {
            (format!("ballots {} {}", it.cluster, it.candidate.map_or(0, |node| node.0)), Point::default())
        }
        Mark::VoteArrow(arrow) => (format!("vote {}", arrow.voter), Point::default()),
        Mark::You(mark) => mark.identity(),
        Mark::Pointer(pointer) => (format!("pointer {}", pointer.words.text), pointer.from),
        Mark::Link(link) => {
            (format!("link {} {} {:?}", link.ends.0, link.ends.1, link.kind), Point::default())
        }
        Mark::Strip(strip) => {
            let right = strip.cells.last().map_or(0.0, |cell| cell.x + cell.w);
            (format!("log {}", strip.node), pt(right, strip.y))
        }
        Mark::Node(node) => (node.id.to_string(), node.at),
        Mark::Client(client) => (client.id.to_string(), client.at),
        Mark::Swarm(swarm) => {
            let (id, at) = swarm.specks.first().map_or((0, Point::default()), |speck| (speck.id.0, speck.at));
            (format!("speck {id}"), at)
        }
        Mark::Flight(flight) => (flight.id.to_string(), flight.at),
        Mark::Title(title) => (format!("title {}", title.cluster), title.at),
        Mark::Keys(keys) => (format!("keys {}", keys.cluster), Point::default()),
        Mark::Bridge(bridge) => (format!("bridge {} {}", bridge.ends.0, bridge.ends.1), Point::default()),
        Mark::Pips(pips) => (format!("votes {}", pips.cluster), Point::default()),
        Mark::Broken(broken) => ("broken".to_owned(), broken.at),
        Mark::Harm(harm) => (format!("harm {} {}", harm.node, harm.index), harm.frame.centre()),
        Mark::Loose(loose) => (format!("loose {}", loose.thing.value), loose.at),
        Mark::Changed(..) => (format!("{:?}", discriminant(mark)), Point::default()),
        Mark::Manager(manager) => ("manager".to_owned(), manager.frame.centre()),
        Mark::Mouse(tip) => ("mouse".to_owned(), *tip),
        Mark::Tether(_) => ("tether".to_owned(), Point::default()),
        Mark::Refusal(words) => ("refusal".to_owned(), words.at),
        Mark::Region(..) => ("region".to_owned(), Point::default()),
        Mark::Words(words) => (format!("words {}", words.text), words.at),
        Mark::Seam(_) | Mark::Cut(_) | Mark::Trace(_) | Mark::Halo(_) | Mark::Switch { .. } => {
            (format!("{:?}", discriminant(mark)), Point::default())
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_scenario::library::Entry;
    use recraft_sim::world::World;

    use super::*;
    use crate::compose::still;
    use crate::view::View;

    /// The shapes of a scene from the back to the front, without those of messages.
    fn shapes(animation: &Animation, frame: usize) -> Vec<&Shape> {
        let actors = animation.actors.iter().filter(|actor| !actor.key.starts_with(['m', 's']));
        let all = actors.flat_map(|actor| &actor.parts).flat_map(|part| &part.shapes);
        all.filter(|(own, _)| *own == frame).map(|(_, shape)| shape).collect()
    }

    #[test]
    #[ignore = "slow"]
    fn each_moment_of_an_animation_is_drawn_like_its_still_picture() {
        for entry in Entry::all() {
            let script = &entry.lesson().script;
            let (mut world, mut done) = (World::new(script.run.setup.clone()), 0);
            let (mut animation, mut stills) = (Animation::new(760.0, 400.0), Vec::new());
            for beat in &script.beats {
                done = script.run.play_to(&mut world, done, beat.at);
                let scene = still(&world, &View::sized(760.0, 400.0));
                animation.push(stills.len() as u32, &scene);
                stills.push(Animation::still(&scene));
            }
            for (frame, still) in stills.iter().enumerate() {
                assert!(
                    shapes(&animation, frame) == shapes(still, 0),
                    "{}, step {}",
                    entry.name(),
                    frame + 1
                );
            }
        }
    }
}
