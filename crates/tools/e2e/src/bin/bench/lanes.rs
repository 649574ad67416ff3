//! Measures how fast the lanes follow a drag, how long a fault map takes, and what a frame costs while they are open.

use std::path::Path;
use std::thread;
use std::time::Duration;

use recraft_e2e::{Outcome, Page};
use recraft_protocol::types::NodeId;
use recraft_share::{Packing, Shared, text};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::Preset;
use recraft_sim::run::Moment;

use crate::frames::{FRAMES, Frame};
use crate::table::{Goal, Row, Table, quantile};
use xtask::site::Site;

const SECOND_US: u64 = 1_000_000;
/// The position of real time among the speeds of a link.
const REAL_TIME: u32 = 9;
const ROUNDS: usize = 3;
const ROUND: Duration = Duration::from_secs(2);

pub fn measure(page: &Page, beside: Option<&Path>, table: &mut Table) -> Outcome {
    for (offer, what) in [("#offer-split", "split"), ("#offer-merge", "merge")] {
        for (button, fault) in [("map-crash", "crashes"), ("map-cut", "cuts")] {
            table.add(Row::of(
                &format!("the map of {fault} in a {what} of seven nodes"),
                &maps_ms(page, offer, button)?,
                "ms",
                Goal::Under(300.0),
            ));
        }
    }
    let other = beside.map(|folder| Site::new(folder).start(0)).transpose()?;
    for (preset, nodes) in [(Preset::Five, 5), (Preset::FiveByFive, 25), (Preset::Hundred, 100)] {
        for seconds in [10, 600] {
            let link = link(preset, seconds);
            let what = format!("{nodes} nodes after {seconds} s");
            open(page, &page.url(), &link, seconds)?;
            page.find(".run-lanes.open")?;
            let own = mean_frames_ms(page)?;
            table.add(Row::of(&format!("a frame with open lanes, {what}, mean"), &own, "ms", Goal::None));
            if preset == Preset::Five {
                table.add(Row::of(
                    &format!("the longest frame of a drag, {what}"),
                    &drags_ms(page)?,
                    "ms",
                    Goal::Under(50.0),
                ));
            }
            if let Some(other) = &other {
                open(page, &other.url(), &link, seconds)?;
                let ratios: Vec<f64> =
                    own.iter().zip(mean_frames_ms(page)?).map(|(own, theirs)| own / theirs).collect();
                table.add(Row::of(
                    &format!("a frame with open lanes, {what}, against the other page"),
                    &ratios,
                    "times",
                    Goal::Under(1.2),
                ));
            }
        }
    }
    Ok(())
}

/// A run in which one node after the other is down for a second. Clients begin to write at its end.
fn link(preset: Preset, seconds: u64) -> String {
    let mut run = preset.run(1);
    let mut add =
        |second: u64, command| run.commands.push(TimedCommand { at_us: second * SECOND_US, command });
    for (second, node) in (8..seconds).step_by(10).zip((1..=5).map(NodeId).cycle()) {
        add(second, Command::Crash { node });
        add(second + 1, Command::Restart { node });
    }
    add(seconds, Command::Load { clients: 3, pause_us: 30_000 });
    let end_us = seconds * SECOND_US;
    let world = run.play(end_us);
    let mut shared = Shared::new(run, Moment::after(end_us), &world);
    shared.view = vec![REAL_TIME];
    text::write(Packing::Plain, &shared.write().expect("the run fits into a link"))
}

fn open(page: &Page, url: &str, link: &str, seconds: u64) -> Outcome {
    page.go_to("about:blank")?;
    page.go_to(&format!("{url}?measure=1&panels=0#r={link}"))?;
    page.find(&format!("#outline[data-now-us='{}']", seconds * SECOND_US)).map(drop)
}

/// The lanes change only in a few frames of each second, so a median would miss their cost.
fn mean_frames_ms(page: &Page) -> Outcome<Vec<f64>> {
    page.find("#play")?.click()?;
    thread::sleep(ROUND);
    let mut means = Vec::new();
    for _ in 0..ROUNDS {
        page.script::<()>("performance.clearMeasures();")?;
        thread::sleep(ROUND);
        let times = script_ms(page)?;
        means.push(times.iter().sum::<f64>() / times.len() as f64);
    }
    page.find("#play")?.click()?;
    Ok(means)
}

fn drags_ms(page: &Page) -> Outcome<Vec<f64>> {
    let mut longest = Vec::new();
    for _ in 0..ROUNDS {
        let crash = page.wait_for("the last crash", || Ok(page.all(".pins [aria-label*=crash]")?.pop()))?;
        let [x, y, ..] = crash.place()?;
        page.script::<()>("performance.clearMeasures();")?;
        page.drag((x + 10.0, y + 5.0), (x + 60.0, y + 5.0))?;
        page.find("#lanes-undo")?;
        longest.push(quantile(script_ms(page)?, 1.0));
    }
    Ok(longest)
}

/// The time from a press of this button until the page shows the map.
fn maps_ms(page: &Page, offer: &str, button: &str) -> Outcome<Vec<f64>> {
    let mut times = Vec::new();
    for seed in 1..=ROUNDS {
        page.go_to("about:blank")?;
        page.go_to(&format!("{}?preset=seven&seed={seed}&chance=keyed&speed=1&play=1&panels=0", page.url()))?;
        page.find("#offer-split:not([aria-disabled])")?.click()?;
        if offer != "#offer-split" {
            page.find(&format!("{offer}:not([aria-disabled])"))?.click()?;
        }
        page.find(&format!(".pins [aria-label*={}]", offer.trim_start_matches("#offer-")))?.focus()?;
        page.press(recraft_e2e::key::ENTER)?;
        page.find("#map-show")?.click()?;
        page.find(&format!(":is(#map-crash, #map-cut):not(#{button})"))?.click()?;
        thread::sleep(ROUND);
        page.script::<()>(&format!("const start = performance.now();
            const map = document.querySelector('#fault-map');
            new MutationObserver(() => {{ if (map.ariaBusy === 'false') window.mapMs = performance.now() - start; }})
                .observe(map, {{ attributeFilter: ['aria-busy'] }});
            document.querySelector('#{button}').click();"))?;
        times.push(page.wait_for("the map", || page.script::<Option<f64>>("return window.mapMs ?? null;"))?);
    }
    Ok(times)
}

fn script_ms(page: &Page) -> Outcome<Vec<f64>> {
    Ok(page.script::<Vec<Frame>>(FRAMES)?.iter().map(Frame::script_ms).collect())
}
