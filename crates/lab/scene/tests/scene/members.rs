//! Outlines at rest are convex, do not overlap, and contain exactly the committed members.
//!
//! The expected members come from reading each committed log backwards. The picture finds them in another way.

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::compose::still;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hit::inside;
use recraft_scene::scene::Scene;
use recraft_scene::view::View;
use recraft_search::explore::{Campaign, Knobs};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::server::Server;
use recraft_sim::world::World;
use recraft_soak as soak;

use crate::check::Check;
use crate::clips::SIZES;

/// What the committed log of a cluster says.
struct Committed<'a> {
    record: &'a ClusterRecord,
    members: NodeSet,
    /// All nodes that have ever been members.
    veterans: NodeSet,
    /// The index of the latest change of the members.
    changed_at: u64,
    has_ended: bool,
}

fn committed<'a>(world: &World, record: &'a ClusterRecord) -> Committed<'a> {
    let checks = world.checks();
    let cluster = record.cluster;
    let members = record.members.clone();
    let mut log = Committed { record, veterans: members.clone(), members, changed_at: 0, has_ended: false };
    for index in (1..=checks.ever_committed(cluster)).rev() {
        let Some(entry) = checks.committed_entry(cluster, index).and_then(|id| checks.entry(cluster, id))
        else {
            break;
        };
        log.has_ended |= entry.ends_epoch();
        let members = match entry.config() {
            Some(ConfigEntry::Membership { members, .. }) => members.clone(),
            Some(ConfigEntry::Joint { old, new }) => old.union(new),
            _ => continue,
        };
        log.veterans = log.veterans.union(&members);
        if log.changed_at == 0 {
            log.members = members;
            log.changed_at = index;
        }
    }
    // A forced recovery changes the members without an entry. It counts if no change has been committed since.
    for event in world.events().rev() {
        match &event.what {
            What::Observed { observation: Observation::ConfigurationCommitted { .. }, .. } => break,
            What::Commanded { command: Command::ForceMembers { cluster: own, members } }
                if *own == cluster =>
            {
                log.members = members.clone();
                break;
            }
            _ => {}
        }
    }
    // The manager ends a cluster without an entry.
    let has_crossed = |server: &Server| server.durable().passed.contains_key(&cluster);
    log.has_ended |= record.ended_us.is_some() && !world.servers().any(has_crossed);
    log
}

/// Whether a node that is not a committed member may stand in this cluster: it is a learner, or it is being added.
fn is_joining(world: &World, log: &Committed, node: NodeId) -> bool {
    world.nodes_in(log.record.cluster).any(|witness| {
        if log.veterans.contains(node) && !witness.configuration().learners.contains(node) {
            witness.configuration().includes(node) && witness.log().last().index > log.changed_at
        } else {
            witness.configuration().includes(node) || witness.id() == node
        }
    })
}

fn is_listed_by_leader(world: &World, cluster: ClusterId, node: NodeId) -> bool {
    let Some(view) = world.cluster(cluster) else { return false };
    view.leader.is_some_and(|leader| world.can_commit(leader)) && view.configuration.includes(node)
}

fn is_convex(outline: &[Point]) -> bool {
    let sides = outline.iter().zip(outline.iter().cycle().skip(1));
    sides.filter(|(from, to)| from.distance(**to) > 0.5).all(|(from, to)| {
        let outwards = to.minus(*from).direction().left();
        outline.iter().all(|at| at.minus(*from).dot(outwards) < 0.5)
    })
}

pub(crate) fn faults(world: &World, scene: &Scene) -> Vec<String> {
    let mut faults = Vec::new();
    if scene.nodes().filter(|node| node.radius > 3.0).count() != world.servers().count() {
        faults.push("a node is missing".into());
    }
    for (index, hull) in scene.hulls().enumerate() {
        let frame = Rect::around(&hull.outline);
        let parents = &world.lineage().get(hull.cluster).expect("it exists").parents;
        let is_merging = parents.iter().any(|parent| !world.lineage().has_ended(*parent));
        let mut earlier = scene.hulls().take(index);
        if earlier.any(|other| {
            (other.cluster == hull.cluster && !is_merging) || Rect::around(&other.outline).overlaps(&frame)
        }) {
            faults.push(format!("{} has two outlines, or overlaps another one", hull.cluster));
        }
        if !is_convex(&hull.outline) {
            faults.push(format!("{} is not convex", hull.cluster));
        }
        if hull.is_unknown != world.cluster(hull.cluster).is_none() {
            faults.push(format!("{} has the wrong line", hull.cluster));
        }
    }
    let logs: Vec<Committed> =
        world.lineage().iter().map(|record| committed(world, record)).filter(|log| !log.has_ended).collect();
    for node in scene.nodes() {
        let id = node.id;
        let drawn = outline_of(scene, id);
        let own = logs.iter().filter(|log| log.members.contains(id)).min_by_key(|log| log.record.epoch);
        let is_right = match (own, drawn) {
            (Some(log), _) => drawn == Some(log.record.cluster),
            (None, Some(cluster)) => {
                logs.iter().any(|log| log.record.cluster == cluster && is_joining(world, log, id))
            }
            (None, None) => !logs.iter().any(|log| is_listed_by_leader(world, log.record.cluster, id)),
        };
        // A broken rule can leave no single truth. `islands.rs` has these cases.
        if !is_right && world.checks().first_violation().is_none() {
            faults.push(format!(
                "{id} belongs to {:?}, but stands in {drawn:?}",
                own.map(|log| log.record.cluster)
            ));
        }
        let entered = world.server(id).expect("it exists").node_or_disk().cluster();
        let island = scene.islands().find(|island| island.node == id).map(|island| island.cluster);
        if island != if entered == drawn { None } else { entered } {
            faults.push(format!(
                "{id} has entered {entered:?} and stands in {drawn:?}, but its island is {island:?}"
            ));
        }
    }
    faults
}

pub(crate) fn outline_of(scene: &Scene, node: NodeId) -> Option<ClusterId> {
    let at = scene.node(node).expect("it is drawn").at;
    scene.hulls().find(|hull| inside(&hull.outline, at)).map(|hull| hull.cluster)
}

pub(crate) fn each_cluster_has_one_outline_around_exactly_its_members() -> Check {
    Check::of_pictures(1_000, |step, scene, found| {
        if step.view.board.is_none() {
            found.push(faults(&step.world, scene).pop());
        }
    })
}

/// Drawing is slow, so this plays few runs. To find rare cases after a change to the membership, run
/// `cargo xtask test soak scene --name members:: --times 20`.
#[test]
#[ignore = "slow"]
fn the_outlines_of_random_runs_contain_exactly_the_committed_members() {
    /// Regions on a low stage, an outdated leader that adds a node, and a node that is in both clusters of a merge.
    const RARE_RUNS: [u64; 3] = [25, 126, 335];
    const STEP_US: u64 = 23_000;
    let runs = (0..soak::size(2, 20)).map(|nth| (soak::seed(1), nth));
    let mut seen = [0; 4];
    for (seed, nth) in runs.chain(RARE_RUNS.map(|nth| (1, nth))) {
        let knobs = if nth % 10 == 9 { Knobs::of_baseline() } else { Knobs::default() };
        let run = Campaign { seed, runs: nth + 1, knobs }.explore(nth).run;
        let mut world = World::new(run.setup.clone());
        let mut done = 0;
        for (width, height) in SIZES.into_iter().cycle() {
            if done == run.commands.len() {
                break;
            }
            let next_us = world.now_us() + STEP_US;
            done = run.play_on(&mut world, done, next_us);
            let scene = still(&world, &View { width, height, ..View::default() });
            assert_eq!(faults(&world, &scene), [""; 0], "seed {seed}, run {nth} at {next_us} µs, {width} px");
            let mut statuses = scene.titles().filter_map(|title| title.status.as_ref());
            seen[0] += usize::from(scene.islands().any(|island| outline_of(&scene, island.node).is_some()));
            seen[1] += usize::from(scene.islands().any(|island| outline_of(&scene, island.node).is_none()));
            seen[2] += usize::from(scene.hulls().any(|hull| hull.is_unknown));
            seen[3] += usize::from(statuses.any(|status| status.text.starts_with("waits for")));
        }
    }
    let least = if soak::has_all_usual_runs() { 5 } else { 1 };
    assert!(
        seen.iter().all(|count| *count >= least),
        "lagging nodes, removed nodes, unknown clusters, half merges: {seen:?}"
    );
}
