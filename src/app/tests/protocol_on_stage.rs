//! The stage of the Sandbox shows terms and messages. Other stages do not change.

use recraft_scene::hit::hit;
use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;
use recraft_scene::view::{Covered, Target, View};
use recraft_sim::flight::FlightId;

use crate::features::stage::picture::still;
use crate::msg::{Msg, PresentationMsg};

use super::lab::Lab;

/// The stage in a window of 1280 by 720 with open lanes, without a card and with one.
const STAGES: [(f32, f32); 2] = [(1280.0, 335.0), (920.0, 335.0)];

impl Lab {
    fn after_election() -> Self {
        let mut lab = Self::open("?preset=five&seed=3&chance=keyed");
        lab.run("#next-step #next-step #next-step");
        lab
    }

    /// n1 has just committed a split, and sent six messages.
    pub fn mid_split() -> Self {
        let mut lab = Self::after_election();
        lab.run("#offer-write #next-step #next-step #offer-split #next-step #next-step");
        assert_eq!(lab.session().world().now_us() / 1_000, 337);
        lab
    }

    fn stage_of_size(&self, (width, height): (f32, f32)) -> Scene {
        let page = &self.app.page;
        let view = View { width, height, covered: Covered::default(), ..self.app.stage.view(page) };
        still(page.activity(), &page.session, &view)
    }
}

fn can_be_clicked(scene: &Scene, id: FlightId) -> bool {
    let mark = scene.flights().find(|mark| mark.id == id);
    mark.is_some_and(|mark| {
        let is_hidden = scene.nodes().any(|node| node.at.distance(mark.at) < node.radius);
        !is_hidden && hit(scene, mark.at.x, mark.at.y) == Some(Target::Flight(id))
    })
}

#[test]
fn in_a_split_each_term_can_be_read_and_each_message_can_be_clicked() {
    let lab = Lab::mid_split();
    let flights: Vec<FlightId> = lab.session().world().flights().map(|flight| flight.id).collect();
    assert!(flights.len() == 13 && flights.contains(&FlightId(64)));
    for size in STAGES {
        let scene = lab.stage_of_size(size);
        let drawn = svg(&scene);
        assert_eq!([">term 0<", ">term 1<"].map(|term| drawn.matches(term).count()), [1, 4], "{size:?}");
        for id in &flights {
            assert!(can_be_clicked(&scene, *id), "{id} at {size:?}");
        }
    }
    let labels: Vec<String> =
        lab.stage_of_size(STAGES[0]).flights().filter_map(|mark| mark.label.clone()).collect();
    for name in ["4 × NotifyCommit", "4 × AppendEntries (N)"] {
        assert!(labels.iter().any(|label| label == name), "{labels:?}");
    }
    assert!(lab.text("outline-m64").starts_with("m64: AppendEntries, n1 to n5: "));
}

#[test]
fn a_reply_can_be_clicked() {
    let lab = Lab::after_election();
    assert_eq!(lab.session().world().now_us() / 1_000, 206);
    let scene = lab.stage_of_size((1280.0, 467.0));
    let mut flights = lab.session().world().flights().peekable();
    assert!(flights.peek().is_some() && flights.all(|flight| can_be_clicked(&scene, flight.id)));
}

#[test]
fn only_the_sandbox_shows_the_protocol() {
    let shows = |lab: &Lab| lab.app.stage.view(&lab.app.page).shows_protocol;
    for url in ["", "?scenario=chapter-1", "?lesson=02-leader-election", "embed?preset=five"] {
        assert!(!shows(&Lab::open(url)), "{url}");
    }
    let mut lab = Lab::open("?preset=five");
    assert!(shows(&lab));
    lab.send(Msg::Present(true));
    assert!(shows(&lab));
    lab.run("m");
    lab.send(Msg::Presentation(PresentationMsg::At(0)));
    lab.wait();
    assert!(lab.app.is_lecturing() && lab.app.page.is_sandbox() && !shows(&lab));
}
