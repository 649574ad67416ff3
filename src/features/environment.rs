//! The settings for regions, single links, disks and clients. Each change is a command of the run.

use recraft_explain::words::environment::{link_words, site, span};
use recraft_i18n::NodeNames;
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::{t, tn};
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_session::acts::region;
use recraft_session::{Action, Session};
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, Environment, LinkSetup, REGIONS_MAX, Region, Site};
use yew::prelude::*;

use crate::browser::value_of;
use crate::msg::Msg;
use crate::ui::element::{Element, button, component, div, el, fragment};
use crate::ui::menu::{Choice, menu};
use crate::ui::press::{act, acting};

const fn ms(least: u64, most: u64) -> Delay {
    Delay { min_us: least * 1_000, max_us: most * 1_000 }
}

/// The latency between new regions.
const FAR: Delay = ms(30, 40);
const LATENCIES: [Delay; 6] = [ms(1, 2), ms(5, 10), ms(10, 20), FAR, ms(60, 70), ms(100, 150)];
const WRITES: [Delay; 6] = [ms(1, 2), ms(2, 4), ms(5, 10), ms(20, 40), ms(100, 200), ms(2_000, 2_000)];

/// The controls that the search offers: the id, the title, and what it means, in the words of engineers.
pub fn controls() -> [(&'static str, &'static str, &'static str); 8] {
    [
        ("regions", t!("Regions"), t!("The nodes of a region, zone or data centre can fail together.")),
        (
            "between-regions",
            t!("Latency between regions"),
            t!("The time for one way. A round trip takes twice as long."),
        ),
        (
            "link-from",
            t!("One link"),
            t!("Its own latency, loss and bandwidth, between two nodes or regions."),
        ),
        (
            "disk",
            t!("Time of a disk write"),
            t!("The fsync latency. A node answers only after it has stored its changes."),
        ),
        (
            "skip-disk",
            t!("Heartbeats skip the disk"),
            t!("A leader with a slow disk then stays leader, although it commits slowly."),
        ),
        (
            "clients-in",
            t!("Where the clients are"),
            t!("Their messages take as long as those of this region."),
        ),
        ("patience", t!("Client timeout"), t!("After this time, a client tries another node.")),
        (
            "first-election",
            t!("First election at once"),
            t!("After a split or a merge, a new cluster does not wait for an election timeout."),
        ),
    ]
}

const fn command(change: Change) -> Action {
    Action::Do(Command::SetEnvironment { change })
}

/// The choices of a menu. The present value is among them, even if it is not a usual one.
fn choices<T: Copy + PartialEq>(
    usual: &[T],
    now: Option<T>,
    none: &str,
    name: fn(T) -> String,
    change: &dyn Fn(Option<T>) -> Msg,
) -> Vec<Choice> {
    let values = usual.iter().copied().chain(now.filter(|now| !usual.contains(now))).map(Some);
    let values = (!none.is_empty()).then_some(None).into_iter().chain(values);
    values.map(|value| (value.map_or_else(|| none.into(), name), value == now, change(value))).collect()
}

/// The control with this place in [`controls`].
fn setting(nth: usize, choices: Vec<Choice>, on: &Callback<Msg>) -> Element {
    let (id, title, meaning) = controls()[nth];
    let words = el("span").child(el("strong").child(title)).child(el("small").child(meaning));
    el("label").class("switch").child(words).child(menu(id, on, vec![("", choices)]).label(title))
}

pub fn environment(session: &Session, on: &Callback<Msg>) -> Html {
    let around = session.world().environment();
    let nodes = session.world().everyone();
    let set = |change| Msg::Act(command(change));
    let switch = |is_on: bool, change: fn(bool) -> Change| {
        [(t!("off"), false), (t!("on"), true)]
            .map(|(name, on)| (name.to_owned(), on == is_on, set(change(on))))
            .into()
    };
    let between =
        |latency| set(Change::BetweenRegions { setup: LinkSetup { latency, ..LinkSetup::default() } });
    let places = [None].into_iter().chain(around.regions.iter().map(|region| Some(region.name.clone())));
    let place = |region: Option<String>| {
        (
            region.clone().unwrap_or_else(|| t!("no region").into()),
            region == around.clients,
            set(Change::Clients { region }),
        )
    };
    let patience = |time: Option<Delay>| {
        set(Change::Patience { us: time.map_or(around.patience_us, |time| time.min_us) })
    };
    let patiences = [100, 200, 400, 1_000, 5_000].map(|time| ms(time, time));
    let reset = button("button")
        .id("usual-environment")
        .on_click(act(on, command(Change::Usual)))
        .child(t!("Reset all of this"));
    div("switches environment")
        .child(setting(0, region_counts(around, &nodes), on))
        .child(
            el("ul")
                .class("regions")
                .children(around.regions.iter().map(|region| one_region(region, session, on))),
        )
        .child(setting(
            1,
            choices(&LATENCIES, around.between_regions.latency, t!("like the others"), span, &between),
            on,
        ))
        .child(component::<OneLink>(LinkProps {
            around: around.clone(),
            nodes,
            names: session.names().clone(),
            on: on.clone(),
        }))
        .child(setting(
            3,
            choices(&WRITES, around.disk, t!("no time"), span, &|write| {
                set(Change::Disk { node: None, write })
            }),
            on,
        ))
        .child(setting(4, switch(around.heartbeats_skip_disk, |on| Change::HeartbeatsSkipDisk { on }), on))
        .child(setting(5, places.map(place).collect(), on))
        .child(setting(
            6,
            choices(&patiences, Some(Delay::exactly(around.patience_us)), "", span, &patience),
            on,
        ))
        .child(setting(7, switch(around.first_election_at_once, |on| Change::FirstElectionAtOnce { on }), on))
        .child((*around != Environment::default()).then(|| el("p").child(reset)))
        .into()
}

/// Each choice deals the nodes to its regions in turn, so that each cluster is in all of them.
fn region_counts(around: &Environment, nodes: &NodeSet) -> Vec<Choice> {
    let choice = |count: usize| {
        let names: &[&str] = if count == 2 {
            &["east", "west"]
        } else {
            &["east", "middle", "west", "north", "south"][..count]
        };
        let region = |(place, name): (usize, &&str)| Region {
            name: (*name).into(),
            nodes: nodes.iter().skip(place).step_by(count).collect(),
        };
        let far = Change::BetweenRegions { setup: LinkSetup { latency: Some(FAR), ..LinkSetup::default() } };
        let changes = [
            (!around.regions.is_empty()).then_some(Change::Regions { regions: Vec::new() }),
            (count > 0).then(|| Change::Regions { regions: names.iter().enumerate().map(region).collect() }),
            (count > 0 && around.between_regions.latency.is_none()).then_some(far),
        ];
        let name = if count == 0 {
            t!("no regions").into()
        } else {
            tn!(count, "{count} region", "{count} regions")
        };
        (name, count == around.regions.len(), Msg::Acts(changes.into_iter().flatten().map(command).collect()))
    };
    (0..=REGIONS_MAX).filter(|&count| count != 1 || around.regions.len() == 1).map(choice).collect()
}

fn one_region(region: &Region, session: &Session, on: &Callback<Msg>) -> Element {
    let name = &region.name;
    let acts =
        [region::crash(session, region), region::cut_off(session, region)].map(|act| session.checked(act));
    let bring = |node: NodeId| {
        let regions = vec![Region { name: name.clone(), nodes: NodeSet::from_iter([node]) }];
        (session.names().of(node), false, Msg::Act(command(Change::Regions { regions })))
    };
    let others = session.world().everyone().without(&region.nodes);
    let first = (t!("Move here…").to_owned(), true, Msg::Acts(Vec::new()));
    let bringing = menu("", on, vec![("", [first].into_iter().chain(others.iter().map(bring)).collect())]);
    el("li")
        .class("row")
        .child(
            div("grow")
                .child(el("strong").child(name))
                .child(format!(" {}", session.names().list(&region.nodes))),
        )
        // A new menu shows its title again.
        .child(
            bringing
                .id(format!("move-to-{name}"))
                .key(region.nodes.to_string())
                .label(t!("Move a node to {name}", name)),
        )
        .children(acts.iter().zip(["crash", "cut"]).map(|(act, id)| {
            // The label begins with the visible words, because people who use voice control say these.
            let label = with_colon(&act.name, name);
            acting(button("button").id(format!("{id}-{name}")).label(label).child(&act.name), act, on)
        }))
}

#[derive(Properties, PartialEq)]
struct LinkProps {
    around: Environment,
    nodes: NodeSet,
    names: NodeNames,
    on: Callback<Msg>,
}

#[component]
fn OneLink(LinkProps { around, nodes, names, on }: &LinkProps) -> Html {
    // The two ends, and whether only one direction is meant.
    let chosen = use_state(|| [0, 1, 0]);
    let regions = around.regions.iter().map(|region| Site::Region(region.name.clone()));
    let sites: Vec<Site> = regions.chain(nodes.iter().map(Site::Node)).collect();
    let [Some(from), Some(to)] = [0, 1].map(|end| sites.get(chosen[end]).or(sites.first())) else {
        return Html::default();
    };
    let pick = |id: &'static str, label: &'static str, nth: usize, names: Vec<String>| {
        let option = |(place, name): (usize, String)| {
            el("option").value(place.to_string()).attr("selected", place == chosen[nth]).child(name)
        };
        let options = fragment().children(names.into_iter().enumerate().map(option));
        let chosen = chosen.clone();
        el("select").class("select").id(id).label(label).child(options).on_change(move |event: Event| {
            let mut next = *chosen;
            next[nth] = value_of(&event).parse().unwrap_or(0);
            chosen.set(next);
        })
    };
    let now = around.link(from, to);
    // A change names only the values that it sets. So to remove one of them, the link first becomes like the others.
    let set = |setup: LinkSetup| {
        let change =
            |setup| command(Change::Link { from: from.clone(), to: to.clone(), both: chosen[2] == 0, setup });
        let reset = (setup.or(now) != setup).then(LinkSetup::default);
        Msg::Acts(
            reset
                .into_iter()
                .chain(Some(setup).filter(|setup| *setup != LinkSetup::default()))
                .map(change)
                .collect(),
        )
    };
    let value = |id, label: &'static str, choices| {
        el("label").class("field").child(el("span").child(label)).child(menu(id, on, vec![("", choices)]))
    };
    let (usual, (id, title, meaning)) = (t!("like the others"), controls()[2]);
    let losses = [0, 10_000, 100_000, 500_000, 800_000];
    let loss = |ppm: u64| format!("{} %", ppm as f64 / 1e4);
    let rate = |rate| link_words(LinkSetup { bytes_per_second: Some(rate), ..LinkSetup::default() });
    let set_loss = |ppm: Option<u64>| set(LinkSetup { loss_ppm: ppm.map(|ppm| ppm as u32), ..now });
    let set_rate = |bytes_per_second| set(LinkSetup { bytes_per_second, ..now });
    let told = around.links.iter().map(|link| {
        el("li").child(with_colon(
            format!("{} → {}", site(&link.from, names), site(&link.to, names)),
            link_words(link.setup),
        ))
    });
    div("one-link")
        .child(
            div("switch")
                .child(el("span").child(el("strong").child(title)).child(el("small").child(meaning))),
        )
        .child(
            div("row")
                .child(pick(
                    id,
                    t!("One end of the link"),
                    0,
                    sites.iter().map(|one| site(one, names)).collect(),
                ))
                .child(pick("link-way", t!("Direction"), 2, vec!["↔".into(), "→".into()]))
                .child(pick(
                    "link-to",
                    t!("The other end of the link"),
                    1,
                    sites.iter().map(|one| site(one, names)).collect(),
                ))
                .child(value(
                    "link-latency",
                    t!("Latency"),
                    choices(&LATENCIES, now.latency, usual, span, &|latency| {
                        set(LinkSetup { latency, ..now })
                    }),
                ))
                .child(value(
                    "link-loss",
                    t!("Loss"),
                    choices(&losses, now.loss_ppm.map(u64::from), usual, loss, &set_loss),
                ))
                .child(value(
                    "link-rate",
                    t!("Bandwidth for snapshots"),
                    choices(&[10_000, 100_000, 1_000_000], now.bytes_per_second, usual, rate, &set_rate),
                )),
        )
        .child(el("ul").class("dim small").children(told))
        .into()
}
