//! Views that explain a run: long logs, the past and future of an item, charts, and membership changes in the
//! steps. Also tests speeds and settings.

use recraft_e2e::{Look, Outcome, Page, in_each_browser, in_each_browser_as, key};

/// The simulated time on the clock, in milliseconds.
fn clock(page: &Page) -> Outcome<f64> {
    let text: String = page.script("return document.querySelector('#clock .now-ms').textContent;")?;
    Ok(text.replace('\u{202f}', "").parse().unwrap_or(f64::NAN))
}

fn wait_for_clock(page: &Page, what: &str, is: impl Fn(f64) -> bool) -> Outcome<f64> {
    page.wait_for(what, || Ok(Some(clock(page)?).filter(|&now| is(now))))
}

/// Plays a run under load up to this time, and pauses.
fn play_under_load(page: &Page, query: &str, until_ms: f64) -> Outcome<f64> {
    page.open(query)?;
    wait_for_clock(page, "the run to go on", |now| now > until_ms)?;
    page.find("#play")?.click()?;
    page.find("#outline[data-playing=false]")?;
    clock(page)
}

fn attribute(page: &Page, css: &str, name: &str) -> Outcome<String> {
    Ok(page.find(css)?.attribute(name)?.unwrap_or_default())
}

/// The item in the inspector.
fn inspected(page: &Page) -> Outcome<String> {
    page.script(
        "const card = document.querySelector('.side .card'); return JSON.stringify({...card.dataset});",
    )
}

/// A log has hundreds of entries. The keyboard goes from entry to entry, also into the folded ones.
fn check_long_logs(page: &Page) -> Outcome {
    page.find("#layout")?.click()?;
    let first: String = page.find("#board")?.script("return element.textContent;", &().into())?;
    let last = first.split("last index ").nth(1).and_then(|rest| rest.split(';').next()?.parse::<u64>().ok());
    assert!(last > Some(300), "{first}");
    page.wait_for_rest()?;
    page.find("#stage .view")?.focus()?;
    let mut seen = vec![String::new()];
    for _ in 0..20 {
        page.press_holding(key::SHIFT, key::LEFT)?;
        page.find("[data-entry-card]")?;
        let next = page
            .wait_for("another entry", || Ok(Some(inspected(page)?).filter(|card| !seen.contains(card))))?;
        seen.push(next);
        page.wait_for_rest()?;
    }
    page.find("#layout")?.click()
}

/// All views show the same selection. The user can step to the previous and next events of the item.
fn step_through_node_events(page: &Page) -> Outcome {
    page.show("space-time")?;
    assert!(!page.find("#walk-back")?.is_enabled()? || !page.all("[data-entry-card]")?.is_empty());
    page.press("2")?;
    page.find("[data-inspecting=n2]")?;
    page.find("#outline-n2[aria-current=true]")?;
    page.find("#walk-back")?.click()?;
    page.find("[data-event]")?;
    let last = attribute(page, "[data-event]", "data-event")?;
    page.press("[")?;
    let before = page.wait_for("the event before", || {
        let seq = attribute(page, "[data-event]", "data-event")?;
        Ok((seq != last).then_some(seq))
    })?;
    assert!(before.parse::<u64>().ok() < last.parse().ok(), "{before} and {last}");
    page.find("#walk-on")?.click()?;
    page.wait_until("the event after it again", || {
        Ok(attribute(page, "[data-event]", "data-event")? == last)
    })?;
    page.find("#go-there")?.click()?;
    page.find(".card.event")?.text()?;
    page.press(key::ESCAPE)?;
    // An event that is selected in the list is also marked in the inspector and in the text of the diagram.
    page.show("events")?;
    page.find("#go")?.choose("Latest moment")?;
    let line = page.script::<String>(
        "const line = document.querySelector('.lines .major, .lines .minor'); line.querySelector('button').click(); return line.dataset.seq;",
    )?;
    page.find(&format!(".line[data-seq='{line}'] [aria-current=true]"))?;
    page.find("#event-card")?.click()?;
    page.find(&format!("[data-event='{line}']"))?;
    page.find("#past-words")?.click()?;
    page.find(".in-words .told[aria-current=true]").map(drop)
}

/// Saves the diagram as a file.
fn save_the_diagram(page: &Page) -> Outcome {
    page.script::<()>(
        "const make = URL.createObjectURL; URL.createObjectURL = blob => { window.saved = blob; return make.call(URL, blob); };
         HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download; };",
    )?;
    page.find("#past-save")?.click()?;
    let saved: String = page.script(
        "return window.saved.text().then(text => `${window.savedAs} ${window.saved.type} ${text}`);",
    )?;
    assert!(
        saved.starts_with("recraft-space-time.svg image/svg+xml <svg "),
        "{}",
        &saved[..saved.len().min(200)]
    );
    let drawn: String = page.script(
        "return window.saved.text().then(text => new DOMParser().parseFromString(text, 'image/svg+xml').documentElement.nodeName);",
    )?;
    assert_eq!(drawn, "svg", "it is well-formed");
    assert!(saved.contains(">n5</text>"));
    Ok(())
}

/// The charts over the time of the run. A click goes to that time.
fn use_the_charts(page: &Page, head: f64) -> Outcome {
    page.show("charts")?;
    page.wait_until("all of the run to be measured", || {
        Ok(!page.all("#charts")?.is_empty() && page.all(".plots .reading")?.is_empty())
    })?;
    assert_eq!(
        page.all("#charts svg[role=img]")?.len(),
        3,
        "rates, latencies, and the one cluster's service"
    );
    page.find(".charts-pane .in-words summary")?.click()?;
    let words = page.find(".in-words .told-words")?.text()?;
    let answered: u64 = words.split(' ').next().and_then(|count| count.parse().ok()).unwrap_or(0);
    assert!(answered > 200 && words.contains("99th percentile"), "{words}");
    // The text is below the table of figures, so the plots have scrolled out of sight.
    page.script::<()>("document.querySelector('.charts-pane').scrollTop = 0;")?;
    let [x, y, width, height] = page.find(".plots .over")?.place()?;
    page.click_at(x + width * 0.25, y + height * 0.3)?;
    let there = wait_for_clock(page, "the time that was pressed", |now| now < head)?;
    page.find("#head")?;
    page.click_at(x + width * 0.125, y + height * 0.3)?;
    let half = wait_for_clock(page, "an earlier time", |now| now < there)?;
    assert!((half * 2.0 - there).abs() < there * 0.1, "{half} and {there}");
    page.find("#head")?.click()?;
    wait_for_clock(page, "the newest moment", |now| now == head).map(drop)
}

#[test]
fn logs_events_and_charts_work_for_a_long_run() {
    in_each_browser(|page| {
        let head = play_under_load(page, "preset=five&seed=5&load=8&speed=5&play=1", 4_500.0)?;
        check_long_logs(page)?;
        step_through_node_events(page)?;
        save_the_diagram(page)?;
        use_the_charts(page, head)
    });
}

/// Changes every setting of the protocol, and resets all of them at once.
fn change_every_setting(page: &Page) -> Outcome {
    page.show("extensions")?;
    page.find(".switches")?;
    let ids: Vec<String> = page.script(
        "return [...document.querySelectorAll('.switches input[type=checkbox]')].map(input => input.id);",
    )?;
    assert!(ids.len() >= 5, "{}", ids.len());
    for id in &ids {
        let is_on = || page.script::<bool>(&format!("return document.getElementById('{id}').checked;"));
        let was = is_on()?;
        page.script::<()>(&format!("document.getElementById('{id}').click();"))?;
        page.wait_until(&format!("{id} to be turned"), || Ok(is_on()? != was))?;
    }
    for menu in page.all(".switches select")? {
        let other: String =
            menu.script("return element.options[element.options.length - 1].text;", &().into())?;
        menu.choose(&other)?;
    }
    page.show("rules")?;
    for switch in page.all(".rule-switch")? {
        switch.script::<()>("element.click();", &().into())?;
    }
    page.wait_until("all lines to be off", || Ok(page.all(".rule-switch[aria-checked=true]")?.is_empty()))?;
    page.show("settings")?;
    page.find("#plain")?.click()?;
    page.wait_until("all to be as they were", || Ok(page.all("#plain")?.is_empty()))?;
    page.press(key::ESCAPE)?;
    page.wait_until("nothing wrong on purpose", || Ok(page.all("#mistaken")?.is_empty()))
}

/// Tests the slowest speed (a thousandth of real time) and the fastest (a hundred times real time).
fn change_the_speed(page: &Page) -> Outcome {
    page.find("#speed-menu")?.choose("Speed: 1/1000×")?;
    page.find("#play")?.click()?;
    let from = clock(page)?;
    let moved = wait_for_clock(page, "time to pass slowly", |now| now > from)?;
    assert!(moved - from < 60.0, "{moved} − {from}");
    page.find("#speed-menu")?.choose("Speed: 100×")?;
    wait_for_clock(page, "time to pass fast", |now| now > moved + 3_000.0)?;
    page.find("#play")?.click()
}

/// Adds a node to a cluster. The steps must show it, and the menu must lead to that time.
fn find_a_membership_change(page: &Page) -> Outcome {
    page.find("#outline-c1")?.focus()?;
    page.press(key::ENTER)?;
    page.find("#open-members")?.click()?;
    page.find("#add-spare")?.click()?;
    let add = page.find("[id='join-n6']")?;
    if !add.script::<bool>("return element.checked;", &().into())? {
        add.click()?;
    }
    page.find("#change-members")?.click()?;
    page.find("#play")?.click()?;
    page.wait_until("n6 to be a member", || {
        let members = attribute(page, "#outline section[data-cluster='c1']", "data-members")?;
        Ok(members.split(' ').any(|node| node == "n6"))
    })?;
    page.find("#play")?.click()?;
    page.find("#outline[data-playing=false]")?;
    let now = clock(page)?;
    page.find(".timeline.open #lanes-toggle")?.click()?;
    page.wait_for_rest()?;
    let steps: String = page.script("return document.getElementById('outline-lanes').textContent;")?;
    assert!(steps.contains("Grow"), "{steps}");
    page.show("events")?;
    page.find("#go")?.choose("Previous reconfiguration")?;
    wait_for_clock(page, "the membership change", |there| there < now)?;
    page.find("#head").map(drop)
}

#[test]
fn speeds_settings_and_members_can_be_changed() {
    in_each_browser(|page| {
        page.open("preset=five&seed=5&speed=1")?;
        page.find("#play")?.click()?;
        page.wait_until("a leader", || {
            let leader = attribute(page, "#outline section[data-cluster='c1']", "data-leader")?;
            Ok(!leader.is_empty())
        })?;
        page.find("#play")?.click()?;
        change_every_setting(page)?;
        find_a_membership_change(page)?;
        change_the_speed(page)
    });
}

#[test]
fn animations_end_soon_with_reduced_motion() {
    in_each_browser_as(&Look { reduced_motion: true, ..Look::default() }, |page| {
        play_under_load(page, "preset=three&seed=5&load=3&speed=1&play=1", 600.0)?;
        // Otherwise the crash would open the lanes, and the stage would change its size.
        page.find("#lanes-toggle")?.click()?;
        page.wait_for_rest()?;
        page.script::<()>(
            "const request = window.requestAnimationFrame; window.frames_asked = 0;
             window.requestAnimationFrame = callback => { window.frames_asked += 1; return request.call(window, callback); };",
        )?;
        page.press("1")?;
        page.press("c")?;
        page.find("#outline-n1[data-role=down]")?;
        let mut before = 0;
        let asked = page.wait_for("no more frames to be asked for", || {
            let asked: u64 = page.script("return window.frames_asked;")?;
            let rests = asked > 0 && asked == before;
            before = asked;
            Ok(rests.then_some(asked))
        })?;
        // The old state of n1 fades out. This needs several frames, but must end.
        assert!((4..120).contains(&asked), "{asked} frames");
        Ok(())
    });
}

/// Whether the lowest node of the diagram has its name, in the red of c5.
const HAS_LOWEST_LANE: &str = "
    const canvas = document.querySelector('.spacetime canvas');
    const copy = Object.assign(document.createElement('canvas'), { width: canvas.width, height: 60 }).getContext('2d');
    copy.drawImage(canvas, 0, 60 - canvas.height);
    const names = copy.getImageData(0, 0, 50, 60).data;
    return names.some((red, at) => at % 4 === 0 && red - names[at + 1] > 60 && names[at + 2] > names[at + 1]);";

#[test]
fn what_is_out_of_view_under_load_is_there_after_a_scroll_or_a_pause() {
    in_each_browser(|page| {
        let scroll = |px: u32| {
            page.script::<()>(&format!("document.querySelector('.spacetime .plot').scrollTop = {px};"))
        };
        let lines = || page.script::<usize>("return document.querySelectorAll('.events .line').length;");
        page.open("preset=five-by-five&seed=1&load=20&play=1&speed=1")?;
        page.show("space-time")?;
        page.find("#diagram-cluster")?.choose("All nodes")?;
        page.show("events")?;
        // The list keeps a number of events with their details. How many others are among them depends on the moment.
        page.find(".events input[type=checkbox]")?.click()?;
        wait_for_clock(page, "many events", |now| now > 2_000.0)?;
        assert_eq!(lines()?, 30);
        scroll(1_000)?;
        page.wait_until("the lane that is now in view", || page.script(HAS_LOWEST_LANE))?;
        scroll(0)?;
        page.wait_until("a diagram without it", || Ok(!page.script::<bool>(HAS_LOWEST_LANE)?))?;
        page.find("#play")?.click()?;
        page.wait_until("all lines", || Ok(lines()? == 100))?;
        page.wait_for_rest()?;
        scroll(1_000)?;
        page.wait_until("the lane that is in view in the pause", || page.script(HAS_LOWEST_LANE))
    });
}
