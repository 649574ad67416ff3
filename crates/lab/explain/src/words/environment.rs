//! Texts about regions, single links, disks and clients.

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{NodeNames, t};
use recraft_protocol::settings::Delay;
use recraft_sim::environment::{Change, LinkSetup, Site};
use recraft_sim::world::World;

use super::lists::{all_clauses, all_of, duration};

/// A range of times, such as "30–40 ms".
#[must_use]
pub fn span(delay: Delay) -> String {
    let short = |us: u64| {
        let text = duration(us);
        let (number, unit) = text.split_once(' ').unwrap_or((&text, ""));
        let whole = number.split_once(['.', ',']).filter(|(_, rest)| rest.bytes().all(|digit| digit == b'0'));
        (whole.map_or(number, |(whole, _)| whole).to_owned(), unit.to_owned())
    };
    match (short(delay.min_us), short(delay.max_us)) {
        ((least, unit), _) if delay.min_us == delay.max_us => format!("{least} {unit}"),
        ((least, unit), (most, same)) if unit == same => format!("{least}–{most} {unit}"),
        ((least, unit), (most, other)) => format!("{least} {unit}–{most} {other}"),
    }
}

#[must_use]
pub fn site(site: &Site, names: &NodeNames) -> String {
    match site {
        Site::Node(node) => names.of(node),
        Site::Region(name) => name.clone(),
    }
}

/// Such as "n1 → n2", or "east ↔ west" for `both` directions.
pub(super) fn link(from: &Site, to: &Site, both: bool, names: &NodeNames) -> String {
    format!("{} {} {}", site(from, names), if both { '↔' } else { '→' }, site(to, names))
}

/// How a link differs from the others.
#[must_use]
pub fn link_words(setup: LinkSetup) -> String {
    let parts = [
        setup.latency.map(|latency| t!("latency {time}", time = span(latency))),
        setup.loss_ppm.map(|ppm| t!("{loss} % loss", loss = f64::from(ppm) / 1e4)),
        setup.bytes_per_second.map(|rate| t!("{kilobytes} kB per second", kilobytes = rate as f64 / 1e3)),
    ];
    if setup == LinkSetup::default() {
        t!("like the others").into()
    } else {
        all_clauses(parts.into_iter().flatten())
    }
}

/// A change as an imperative.
pub(super) fn change_words(change: &Change, names: &NodeNames) -> String {
    match change {
        Change::Regions { regions } if regions.is_empty() => t!("remove all regions").into(),
        Change::Regions { regions } => {
            let each =
                regions.iter().map(|region| format!("{} {{{}}}", region.name, names.list(&region.nodes)));
            t!("put nodes into regions: {regions}", regions = all_of(each))
        }
        Change::Link { from, to, both, setup } => {
            t!("set the link {link}: {how}", link = link(from, to, *both, names), how = link_words(*setup))
        }
        Change::BetweenRegions { setup } => {
            t!("set the links between regions: {how}", how = link_words(*setup))
        }
        Change::Disk { node: None, write: None } => t!("let disks take no time").into(),
        Change::Disk { node: None, write: Some(write) } => {
            t!("let a write to disk take {time}", time = span(*write))
        }
        Change::Disk { node: Some(node), write: None } => {
            t!("make the disk of {node} like the others", node = names.of(node))
        }
        Change::Disk { node: Some(node), write: Some(write) } => {
            t!("let a write to the disk of {node} take {time}", node = names.of(node), time = span(*write))
        }
        Change::HeartbeatsSkipDisk { on: true } => t!("let heartbeats skip the disk").into(),
        Change::HeartbeatsSkipDisk { on: false } => t!("let heartbeats wait for the disk").into(),
        Change::Clients { region: Some(region) } => t!("put the clients into the region {region}", region),
        Change::Clients { region: None } => t!("take the clients out of their region").into(),
        Change::Patience { us } => t!("let clients try again after {time}", time = duration(*us)),
        Change::FirstElectionAtOnce { on: true } => {
            t!("let new clusters start their first election at once").into()
        }
        Change::FirstElectionAtOnce { on: false } => t!("let new clusters wait for an election timer").into(),
        Change::Usual => t!("reset regions, links, disks and clients").into(),
    }
}

/// What figures about this world depend on: latency, disks and the patience of clients.
#[must_use]
pub fn simulated(world: &World, has_clients: bool) -> String {
    let names = world.names();
    let around = world.environment();
    let mut parts = vec![t!("messages take {time}", time = span(world.network().latency))];
    if let Some(latency) = around.between_regions.latency
        && !around.regions.is_empty()
    {
        parts.push(t!("{time} between regions", time = span(latency)));
    }
    let links = around.links.iter().enumerate().filter_map(|(place, link)| {
        let is_mirrored = around.link(&link.to, &link.from) == link.setup;
        let is_told = is_mirrored
            && around.links[..place].iter().any(|other| other.from == link.to && other.to == link.from);
        let arrow = if is_mirrored { '↔' } else { '→' };
        (!is_told).then(|| {
            with_colon(
                format!("{} {arrow} {}", site(&link.from, names), site(&link.to, names)),
                link_words(link.setup),
            )
        })
    });
    parts.extend(links);
    parts.push(match around.disk {
        Some(write) => t!("a write to disk takes {time}", time = span(write)),
        None => t!("disks take no time").into(),
    });
    parts.extend(
        around
            .disks
            .iter()
            .map(|(node, write)| t!("{time} on {node}", time = span(*write), node = names.of(node))),
    );
    if has_clients {
        parts.push(t!("clients try again after {time}", time = span(Delay::exactly(around.patience_us))));
    }
    t!("Simulated: {facts}.", facts = parts.join(signs().comma))
}
