//! Suggests what to try next in the present state of the run. Each suggestion is one click away.

use recraft_protocol::config::Stage;
use recraft_protocol::types::ClusterId;
use recraft_sim::command::Command;
use recraft_sim::presets::{Preset, figure_3_parts};
use recraft_sim::view::ClusterView;
use recraft_telling::facts::Facts;
use recraft_words::t;

use crate::activity::{Activities, Activity};
use crate::features::offers::model::{Offers, led, running};
use crate::session::acts::{Act, cluster};
use crate::session::{Action, Editor, Selection, Session};

/// How many suggestions are shown at most.
const SHOWN_MAX: usize = 5;

/// While a lesson asks a question, there are none: they would lead away from it, or give the answer.
pub fn suggestions(session: &Session, offers: Option<&Offers>, activities: &Activities) -> Vec<Act> {
    if session.lesson().is_some_and(|card| card.asks()) {
        return Vec::new();
    }
    let facts = Facts::of(session.world());
    let clusters = running(session);
    let mut all = Vec::new();
    // The way back to the user's own run is the first suggestion. In another run of the user, it is the last.
    let is_own = matches!(activities.now().activity, Activity::Free);
    if !is_own {
        all.extend(home(activities));
    }
    all.extend(release(session).or_else(|| play(session, &facts, &clusters)));
    let changes = changes(session, &facts, &clusters);
    let mut faults = Vec::new();
    if let Some(offers) = offers.cloned() {
        faults = vec![offers.fault, offers.cut];
        if offers.repair.is_some() {
            all.append(&mut faults);
        }
        all.extend(figure_3(session, &facts, &clusters).map(|act| session.checked(act)));
        all.extend(offers.works.then_some(offers.write));
    }
    let last = if clusters.len() > 1 { [changes, faults] } else { [faults, changes] };
    all.extend(last.into_iter().flatten());
    all.retain(Act::is_possible);
    all.truncate(SHOWN_MAX);
    if is_own && let Some(home) = home(activities) {
        all.truncate(SHOWN_MAX - 1);
        all.push(home);
    }
    all
}

fn home(activities: &Activities) -> Option<Act> {
    let why = t!("It is still as you left it, with all its branches.");
    activities.own_run().map(|_| Act::new(t!("Back to your run"), why, Action::OpenOwnRun))
}

/// Messages that a scenario holds continue by themselves, so this suggestion is only for what the user holds.
fn release(session: &Session) -> Option<Act> {
    if session.hold().is_none() || session.is_held_by_story() {
        return None;
    }
    session.act_on(None, "hold-all")
}

fn play(session: &Session, facts: &Facts, clusters: &[ClusterView]) -> Option<Act> {
    let is_led = clusters.iter().any(|view| view.leader.is_some());
    if session.playback().is_playing()
        || is_led
        || !clusters.iter().any(|view| facts.can_elect(view.cluster, None))
    {
        return None;
    }
    if session.world().lineage().iter().any(|record| record.ended_us.is_some()) {
        let why =
            t!("There is no leader at the moment. The line below each cluster shows what it is waiting for.");
        return Some(Act::new(t!("Continue"), why, Action::TogglePlay));
    }
    let why = t!(
        "The ring around each node is its election timer. The first node whose timer runs out asks the others for their votes."
    );
    Some(Act::new(t!("Play and watch an election"), why, Action::TogglePlay))
}

/// The next step of Figure 3 in the paper, if the run started with that preset.
fn figure_3(session: &Session, facts: &Facts, clusters: &[ClusterView]) -> Option<Act> {
    if session.preset() != Preset::Figure3 {
        return None;
    }
    let at_rest = |id: u32| {
        led(facts, clusters).any(|(view, _)| view.cluster == ClusterId(id) && *view.stage() == Stage::Stable)
    };
    if at_rest(1) && clusters.len() == 1 {
        let why = t!("As in the paper: each subcluster gets three nodes and a third of the keys.");
        let split = Command::Split { cluster: ClusterId(1), into: figure_3_parts() };
        return Some(Act::new(t!("Split c1 into three"), why, Action::Do(split)));
    }
    if at_rest(2) && at_rest(3) {
        let why =
            t!("As in the paper: two of the three clusters merge again, while the third keeps running.");
        return Some(Act { about: why.into(), ..cluster::merge(ClusterId(2), ClusterId(3)) });
    }
    None
}

fn changes(session: &Session, facts: &Facts, clusters: &[ClusterView]) -> Vec<Act> {
    let at_rest: Vec<&ClusterView> =
        led(facts, clusters).map(|(view, _)| view).filter(|view| *view.stage() == Stage::Stable).collect();
    let mut changes = Vec::new();
    let is_next = |view: &&ClusterView| view.leader.is_none() && facts.can_elect(view.cluster, None);
    if let ([only], Some(next)) = (at_rest.as_slice(), clusters.iter().find(is_next)) {
        let why = t!(
            "{cluster} and {other} can merge as soon as {other} has a leader.",
            cluster = only.cluster,
            other = next.cluster
        );
        changes.push(Act::new(t!("Skip ahead"), why, Action::SkipAhead));
    }
    if let [first, second, ..] = at_rest.as_slice() {
        let edit = Action::Edit(Some((first.cluster, Editor::Merge(Some(second.cluster)))));
        let merge = cluster::merge(first.cluster, second.cluster);
        changes.push(session.checked(Act::new(format!("{}…", merge.title), merge.about, edit)));
    }
    let act = |view: &ClusterView, id: &str| session.act_on(Some(Selection::Cluster(view.cluster)), id);
    let large = at_rest.iter().filter(|view| view.nodes.len() >= 4);
    changes.extend(large.max_by_key(|view| view.nodes.len()).and_then(|view| act(view, "open-split")));
    changes.extend(at_rest.first().and_then(|view| act(view, "open-members")));
    changes
}
