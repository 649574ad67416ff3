//! Writes changes of regions, links, disks and clients as lines of a scenario.

use recraft_sim::environment::Site;
use recraft_sim::environment::{Change, LinkSetup};

use super::pieces::{set, time};
use super::settings::{delay, percentage};

pub(super) fn change(change: &Change) -> String {
    match change {
        Change::Regions { regions } if regions.is_empty() => "regions off".into(),
        Change::Regions { regions } => {
            let each: Vec<String> =
                regions.iter().map(|region| format!("{} {}", region.name, set(&region.nodes))).collect();
            format!("region {}", each.join(" | "))
        }
        Change::Link { from, to, both, setup } => {
            format!(
                "set link {} {} {} {}",
                site(from),
                if *both { "<->" } else { "->" },
                site(to),
                link(*setup)
            )
        }
        Change::BetweenRegions { setup } => format!("set links between regions {}", link(*setup)),
        Change::Disk { node: None, write } => {
            format!("set disk {}", write.map_or_else(|| "instant".into(), delay))
        }
        Change::Disk { node: Some(node), write } => {
            format!("set {node} disk {}", write.map_or_else(|| "like the others".into(), delay))
        }
        Change::HeartbeatsSkipDisk { on } => {
            format!("set heartbeats skip the disk {}", if *on { "on" } else { "off" })
        }
        Change::Clients { region: Some(region) } => format!("set clients in {region}"),
        Change::Clients { region: None } => "set clients anywhere".into(),
        Change::Patience { us } => format!("set patience {}", time(*us)),
        Change::FirstElectionAtOnce { on } => {
            format!("set first election {}", if *on { "at once" } else { "by timer" })
        }
        Change::Usual => "set usual environment".into(),
    }
}

fn link(LinkSetup { latency, loss_ppm, bytes_per_second }: LinkSetup) -> String {
    let parts = [
        latency.map(|latency| format!("latency {}", delay(latency))),
        loss_ppm.map(|ppm| format!("loss {}%", percentage(ppm))),
        bytes_per_second.map(|rate| format!("bandwidth {rate} bytes per second")),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    if parts.is_empty() { "like the others".into() } else { parts.join(" and ") }
}

/// A scenario needs the number of a node, where a sentence has its name.
fn site(site: &Site) -> String {
    match site {
        Site::Node(node) => node.to_string(),
        Site::Region(name) => name.clone(),
    }
}
