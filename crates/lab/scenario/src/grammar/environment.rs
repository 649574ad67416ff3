//! Regions, single links, disks and clients.

use recraft_protocol::settings::Delay;
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, LinkSetup, Region};

use crate::expected::TokenKind;
use crate::lex::{Line, Read, has, has_sign, maybe, number, percent, sign, spanned, time, words};
use crate::model::{Order, Who};
use crate::source::SpanKind;

use super::nodes::{group, node_set, region_name, separated, who};
use super::settings::{delay, on_off};

pub(super) const fn change(change: Change) -> Order {
    Order::Plain(Command::SetEnvironment { change })
}

/// One item after `set`.
pub(super) fn setting(line: &mut Line<'_>) -> Read<Order> {
    maybe(line, general).map(change).or_else(|| maybe(line, link)).map_or_else(|| own_disk(line), Ok)
}

fn general(line: &mut Line<'_>) -> Read<Change> {
    if has(line, "disk") {
        let write = write_time(line, "instant")?;
        return Ok(Change::Disk { node: None, write });
    }
    if has(line, "heartbeats skip the disk") {
        return on_off(line).map(|on| Change::HeartbeatsSkipDisk { on });
    }
    if has(line, "patience") {
        return time(line).map(|us| Change::Patience { us });
    }
    if has(line, "clients") {
        let region = if has(line, "anywhere") { None } else { Some(place_of_clients(line)?) };
        return Ok(Change::Clients { region });
    }
    if has(line, "first election") {
        let on = has(line, "at once");
        return if on { Ok(()) } else { words(line, "by timer") }
            .map(|()| Change::FirstElectionAtOnce { on });
    }
    if has(line, "links between regions") {
        return link_setup(line).map(|setup| Change::BetweenRegions { setup });
    }
    words(line, "usual environment").map(|()| Change::Usual)
}

/// `in west`
pub(super) fn place_of_clients(line: &mut Line<'_>) -> Read<String> {
    words(line, "in").and_then(|()| region_name(line))
}

/// `link east <-> west latency 30ms to 40ms`
fn link(line: &mut Line<'_>) -> Read<Order> {
    words(line, "link")?;
    let end = |line: &mut Line<'_>| maybe(line, who).map_or_else(|| region_name(line).map(Who::Named), Ok);
    let from = end(line)?;
    let both = has_sign(line, "<->");
    if !both {
        sign(line, "->")?;
    }
    Ok(Order::SetLink { from, to: end(line)?, both, setup: link_setup(line)? })
}

/// `latency 30ms to 40ms and loss 1%`, `like the others`
fn link_setup(line: &mut Line<'_>) -> Read<LinkSetup> {
    let mut setup = LinkSetup::default();
    if has(line, "like the others") {
        return Ok(setup);
    }
    loop {
        if has(line, "latency") {
            setup.latency = Some(spanned(line, SpanKind::Latency, delay)?);
        } else if has(line, "loss") {
            setup.loss_ppm = Some(percent(line)?);
        } else {
            words(line, "bandwidth")?;
            setup.bytes_per_second = Some(number(line, TokenKind::Bytes)?);
            words(line, "bytes per second")?;
        }
        if !has(line, "and") {
            return Ok(setup);
        }
    }
}

/// `n1 disk 2s`
fn own_disk(line: &mut Line<'_>) -> Read<Order> {
    let nodes = group(line)?;
    words(line, "disk")?;
    Ok(Order::Disk { nodes, write: write_time(line, "like the others")? })
}

/// How long a write to disk takes. `None` for these words.
fn write_time(line: &mut Line<'_>, none: &str) -> Read<Option<Delay>> {
    spanned(line, SpanKind::WriteTime, |line| if has(line, none) { Ok(None) } else { delay(line).map(Some) })
}

/// `region east n1 n2 | west n3`, `regions off`
pub(super) fn regions(line: &mut Line<'_>) -> Read<Order> {
    if has(line, "regions off") {
        return Ok(change(Change::Regions { regions: Vec::new() }));
    }
    words(line, "region")?;
    let regions =
        separated(line, "|", |line| Ok(Region { name: region_name(line)?, nodes: node_set(line)? }))?;
    line.state.names.borrow_mut().extend(regions.iter().map(|region| region.name.clone()));
    Ok(change(Change::Regions { regions }))
}

/// `crash region east`, `restart region east`
pub(super) fn of_region(line: &mut Line<'_>) -> Read<Order> {
    // In an older scenario, `region` can be the name of a node.
    if line.state.names.borrow().contains("region") {
        return super::nodes::nothing();
    }
    if has(line, "crash region") {
        return region_name(line).map(|region| Order::Plain(Command::CrashRegion { region }));
    }
    words(line, "restart")?;
    let region =
        spanned(line, SpanKind::Object, |line| words(line, "region").and_then(|()| region_name(line)))?;
    Ok(Order::Plain(Command::RestartRegion { region }))
}
