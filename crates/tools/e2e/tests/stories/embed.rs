//! The lab in pages of another origin: five labs at once, controlled by messages, under a strict policy, in a
//! sandbox, and under attack.

use recraft_e2e::{Outcome, Page, in_each_browser};
use recraft_sim::presets::Preset;
use serde_json::{Value, json};

use super::host::{ask, frame, open};

fn hash(preset: Preset, seed: u64, at_us: u64) -> String {
    format!("{:016x}", preset.run(seed).play(at_us).state_hash())
}

/// The room that a wide figure reserves for its captions and their buttons.
const CAPTION_HEIGHT: f64 = 128.0;

const FIVE: &str = "
    <recraft-lab id=a preset=three seed=3></recraft-lab>
    <recraft-lab id=b scenario=merge controls='play,timeline' size=small></recraft-lab>
    <recraft-lab id=c scenario=figure-8 size=large speed=1/5></recraft-lab>
    <recraft-lab id=d preset=five theme=dark start=press></recraft-lab>
    <recraft-lab id=e preset=seven controls=none autoplay></recraft-lab>";

#[test]
#[ignore = "soak"]
fn five_labs_share_one_program_and_follow_their_attributes() {
    in_each_browser(|page| {
        open(page, "five", FIVE)?;
        let d = page.find("#d > iframe")?;
        page.script::<()>("document.querySelector('#d').scrollIntoView({ block: 'center' });")?;
        page.within(&d, |page| {
            page.find(".embed-poster img")?;
            assert!(page.all("[data-ready]")?.is_empty(), "it starts before it is pressed");
            page.find(".embed-poster")?.click()?;
            page.find("#outline[data-playing='true']")?;
            page.find("#play")?.click()?;
            assert_eq!(page.script::<String>("return document.documentElement.dataset.theme;")?, "dark");
            Ok(())
        })?;
        let mut compiled = 0;
        for lab in ["#a", "#b", "#c", "#d", "#e"] {
            let frame = frame(page, lab)?;
            compiled += page.within(&frame, |page| {
                page.script::<u32>("return performance.getEntriesByName('recraft-compile').length;")
            })?;
        }
        assert_eq!(compiled, 1, "each compiles the program for itself");

        let shown = |lab: &str, css: &str| {
            let frame = frame(page, lab)?;
            page.within(&frame, |page| page.find(css)?.is_shown())
        };
        assert!(
            shown("#a", "#next")?
                && !shown("#b", "#next")?
                && shown("#b", "#play")?
                && !shown("#e", ".controls")?
        );
        assert_eq!(
            page.within(&frame(page, "#c")?, |page| page.find("h1")?.text())?,
            "Figure 8 of the Raft paper"
        );
        let e = frame(page, "#e")?;
        page.within(&e, |page| page.find("#outline[data-playing='true']").map(drop))?;
        page.script::<()>("scrollTo(0, 0);")?;
        page.within(&e, |page| page.find("#outline[data-playing='false']").map(drop))?;

        // Each frame is as high as its content, even if the styles of the page say something else.
        for (lab, stage) in [("#a", 340.0), ("#b", 220.0), ("#c", 500.0)] {
            let frame = frame(page, lab)?;
            let outer = frame.place()?[3];
            let [inner, high, caption]: [f64; 3] = page.within(&frame, |page| {
                page.script("return ['#app', '#stage', '.lesson'].map((css) => document.querySelector(css)?.getBoundingClientRect().height ?? 0);")
            })?;
            assert_eq!((outer - 2.0).round(), inner.ceil(), "{lab}");
            // Long captions take their extra room from the stage, so that the page does not jump. Their length depends on the font.
            let extra = (caption - CAPTION_HEIGHT).max(0.0);
            assert_eq!((high + extra).round(), stage, "{lab}");
        }
        page.within(&frame(page, "#a")?, |page| page.expect_accessible("an embedded lab"))
    });
}

#[test]
fn an_element_opens_a_link_with_its_options() {
    in_each_browser(|page| {
        let level = "https://lab.example/?lesson=level-2-whose-log&amp;seed=7&amp;step=2&amp;run=0#r=AQ";
        let turn = "?you=n3#r=AQADBQQBBAAAALS6CwDeQdoCCQE";
        open(
            page,
            "linked",
            &format!(
                "<recraft-lab id=a link='{level}'></recraft-lab><recraft-lab id=b link='{turn}'></recraft-lab>"
            ),
        )?;
        for lab in ["#a", "#b"] {
            page.within(&frame(page, lab)?, |page| page.wait_for_text("Do you vote for n5?"))?;
        }
        Ok(())
    });
}

#[test]
fn messages_can_control_a_lab() {
    in_each_browser(|page| {
        open(
            page,
            "driven",
            "<recraft-lab id=a preset=five start=press></recraft-lab><recraft-lab id=b preset=five></recraft-lab>",
        )?;
        // This request starts the lab.
        let state = ask(page, "#a", "load({ preset: 'three', seed: 3, ms: 100 })")?;
        assert_eq!(state["hash"], json!(hash(Preset::Three, 3, 100_000)), "{state}");
        ask(page, "#a", "events('milestones')")?;
        assert_eq!(ask(page, "#a", "play(5)")?["playing"], json!(true));
        page.wait_until("the leader to be heard of", || {
            let (heard, clocks): (String, u32) = page.script(
                "const { heard, clocks } = document.querySelector('#a').dataset; return [heard ?? '', Number(clocks ?? 0)];",
            )?;
            Ok(heard.contains("became-leader 1; ") && clocks > 1)
        })?;
        let state = ask(page, "#a", "pause()")?;
        assert_eq!(state["playing"], json!(false));
        let leader = state["clusters"][0]["leader"].as_str().expect("somebody leads").to_owned();

        let state = ask(page, "#a", "command('crash the leader of c1')")?;
        let down = |state: &Value| -> Vec<String> {
            let nodes =
                state["nodes"].as_array().expect("nodes").iter().filter(|node| node["up"] == json!(false));
            nodes.map(|node| node["id"].as_str().unwrap_or_default().to_owned()).collect()
        };
        assert_eq!(down(&state), [leader.as_str()]);
        let state = ask(page, "#a", "until('c1 has a leader')")?;
        let next = state["clusters"][0]["leader"].as_str().unwrap_or_default().to_owned();
        assert!(!next.is_empty() && next != leader, "another node leads: {state}");
        assert_eq!(ask(page, "#a", "until('c1 has wings')")?["code"], "scenario");
        let state = ask(page, "#a", "command('crash the leader of c1')")?;
        assert_eq!(down(&state).len(), 2, "{state}");
        let refused = ask(page, "#a", "command('crash the leader of c1')")?;
        assert_eq!(refused["code"], "impossible", "{refused}");
        let refused = ask(page, "#a", "command('crush n1')")?;
        assert!(
            refused["code"] == "scenario"
                && refused["message"].as_str().unwrap_or_default().starts_with("line 1, column 1"),
            "{refused}"
        );

        assert_eq!(ask(page, "#a", "seek(100)")?["hash"], json!(hash(Preset::Three, 3, 100_000)));
        let scenario = "'recraft scenario 1\\nnodes 3\\nuntil c1 has a leader\\ncrash the leader of c1\\n'";
        let state = ask(page, "#a", &format!("load({{ scenario: {scenario}, ms: 1000 }})"))?;
        assert_eq!(down(&state).len(), 1, "{state}");
        let refused = ask(page, "#a", "load({ scenario: 'recraft scenario 1\\nnodes lots\\n' })")?;
        assert!(
            refused["code"] == "scenario"
                && refused["message"].as_str().unwrap_or_default().starts_with("line 2, column 7"),
            "{refused}"
        );
        assert_eq!(
            ask(page, "#a", "state()")?["hash"],
            state["hash"],
            "what was refused has changed something"
        );
        assert_eq!(
            ask(page, "#a", "load({ story: 'merge', play: true })")?["clusters"].as_array().map(Vec::len),
            Some(2)
        );

        // When a lab is removed from the page, its waiting requests fail, and it gets no more messages.
        let gone: String = page.script(
            "const lab = document.querySelector('#b'); const asked = lab.state(); lab.remove();
             return asked.then(() => 'answered', (error) => error.message);",
        )?;
        assert!(gone.contains("removed"), "{gone}");
        Ok(())
    });
}

/// The link to a run with eleven commands, at 6500 ms. The link has version 1.
const LINK: &str = "AQE9i7ENwjAQRf19xHGqNLAH89A54USQHDsYIRSqtEiwA1vQ0jAGCzAFFxRFv3jS03-gnOzwXS9BBE1QQEOLzAiAjnJbCNRwvZSAqVyQmZ69j2dVamSe2xhmQTCH0z7UPBnJVhqkXvcnxr5uOKWeEm__cevCLpqYBDzGRXLHrpovj8-N7Dts1A8";

#[test]
fn a_lab_opens_valid_links_and_refuses_invalid_links() {
    in_each_browser(|page| {
        open(page, "linked", "<recraft-lab id=a preset=three seed=3></recraft-lab>")?;
        frame(page, "#a")?;
        let before = ask(page, "#a", "state()")?;
        // A shortened link, a damaged one, and one of a later version. Then an empty one, and one with HTML
        // that must stay a text.
        for bad in [&LINK[..40], &LINK.replace('9', "_"), "fwAB", "", "<img src=x onerror=alert(1)>"] {
            let refused = ask(page, "#a", &format!("load({{ link: '#r={bad}' }})"))?;
            assert_eq!(refused["code"], "link", "{bad}: {refused}");
            let why = refused["message"].as_str().unwrap_or_default();
            assert!(why.starts_with("This link cannot be opened. ") && !why.contains('<'), "{why}");
            assert_eq!(ask(page, "#a", "state()")?, before, "{bad} has changed something");
        }
        let state = ask(page, "#a", &format!("load({{ link: 'https://elsewhere.example/#r={LINK}' }})"))?;
        assert_eq!((&state["ms"], &state["playing"]), (&json!(6500), &json!(false)), "{state}");
        let state = ask(page, "#a", &format!("load({{ link: 'r={LINK}', ms: 2000, play: true }})"))?;
        assert_eq!(state["playing"], true, "{state}");
        assert!((2000.0..6000.0).contains(&state["ms"].as_f64().unwrap_or_default()), "{state}");
        let state = ask(page, "#a", "load({ link: 'AQABASoAAAAAACaRjwA' })")?;
        assert_eq!((&state["ms"], &state["hash"]), (&json!(0), &json!(hash(Preset::Five, 42, 0))));

        // A later request replaces the link, if the run of the link has not arrived yet.
        let both: Value = page.script(&format!(
            "const lab = document.querySelector('#a');
             const link = lab.load({{ link: 'r={LINK}' }}).then(() => 'there', (error) => error.code);
             const preset = lab.load({{ preset: 'seven', seed: 1 }}).then((state) => state.nodes.length);
             return Promise.all([link, preset]);"
        ))?;
        assert_eq!(both[1], 7, "{both}");
        assert!(both[0] == "link" || both[0] == "there", "{both}");
        assert_eq!(ask(page, "#a", "state()")?["nodes"].as_array().map(Vec::len), Some(7));
        Ok(())
    });
}

/// Sends malicious messages to a lab, and waits for the responses.
const ATTACK: &str = "
    const frame = document.querySelector('iframe').contentWindow;
    const answers = [];
    const hear = ({ source, data }) => source === frame && data.type === 'answer' && answers.push(data);
    addEventListener('message', hear);
    const huge = 'x'.repeat(10_000_000);
    const list = [];
    list.length = 1_000_000;
    const messages = [
        { recraft: 2, id: 1, type: 'play' }, { recraft: '1', id: 2, type: 'play' }, { recraft: {}, id: 3, type: 'play' },
        { recraft: 1, id: 4, type: huge }, { recraft: 1, id: huge, type: 'play' }, { recraft: 1, id: 5, type: 'load', scenario: huge },
        { recraft: 1, id: 6, type: 'load', story: '<img src=x onerror=alert(1)>' }, { recraft: 1, id: 7, type: 'load', preset: list },
        { recraft: 1, id: 8, type: 'seek', ms: 1e300 }, { recraft: 1, id: 9, type: 'seek', ms: 86_000_000 }, { recraft: 1, id: 10, type: 'seek', ms: NaN },
        { recraft: 1, id: 11, type: 'command', line: '<script>alert(1)</script>' }, { recraft: 1, id: 12, type: 'speed', speed: -1 },
        { recraft: 1, id: 13, type: 'load', scenario: 'recraft scenario 1\\ntitle \"<script>alert(1)</script>\\nnodes 3' },
        { recraft: 1, id: 14, type: 'constructor' }, { recraft: 1, id: [1], type: 'play' },
    ];
    const foreign = [null, 1, huge, list, { type: 'play' }, new Map([['recraft', 1]]), { __proto__: null, play: true }];
    const until = async (isDone) => { while (!isDone()) await new Promise((next) => addEventListener('message', next, { once: true })); };
    for (const message of [...foreign, ...messages]) {
        frame.postMessage(message, '*');
        // A command and a scenario wait for each other.
        if (message?.id === 11) await until(() => answers.some(({ id }) => id === 11));
    }
    await until(() => answers.length >= messages.length);
    removeEventListener('message', hear);
    return [messages.length, answers.length, answers.filter((answer) => answer.ok).length, Math.max(...answers.map((answer) => JSON.stringify(answer).length))];";

const FLOOD: &str = "
    const frame = document.querySelector('iframe').contentWindow;
    let fine = 0, refused = 0;
    addEventListener('message', ({ source, data }) => {
        if (source !== frame || data.type !== 'answer') return;
        if (data.ok) fine += 1;
        else if (data.error.code === 'too-many') refused += 1;
    });
    for (let id = 0; id < 3000; id += 1) frame.postMessage({ recraft: 1, id: 'f' + id, type: 'theme', theme: 'light' }, '*');
    while (fine + refused < 3000) await new Promise((next) => addEventListener('message', next, { once: true }));
    return [fine, refused];";

#[test]
fn hostile_messages_are_refused_and_change_nothing() {
    in_each_browser(|page| {
        open(page, "hostile", "<recraft-lab id=a preset=three seed=3></recraft-lab>")?;
        frame(page, "#a")?;
        let before = ask(page, "#a", "state()")?;
        let as_async = |script: &str| format!("return (async () => {{ {script} }})();");
        let [sent, answered, fine, longest]: [usize; 4] = page.script(&as_async(ATTACK))?;
        assert_eq!((answered, fine), (sent, 0));
        assert!(longest < 2_000, "an answer has {longest} letters");
        assert_eq!(ask(page, "#a", "state()")?, before);

        let [fine, refused]: [usize; 2] = page.script(&as_async(FLOOD))?;
        assert_eq!(fine + refused, 3000);
        assert!(refused > 1000, "only {refused} were refused");
        page.wait_until("the lab to have patience again", || Ok(ask(page, "#a", "state()")? == before))?;
        page.within(&frame(page, "#a")?, |page| {
            let scripts: u32 =
                page.script("return document.querySelectorAll('#app script, #app img').length;")?;
            assert_eq!(scripts, 0);
            Ok(())
        })
    });
}

#[test]
fn a_lab_ignores_messages_from_other_origins() {
    in_each_browser(|page| {
        open(
            page,
            "foreign",
            "<iframe src='LAB/embed.html?preset=three&allow-origin=https://elsewhere.example' width=700 height=500></iframe>",
        )?;
        let frame = page.find("iframe")?;
        page.within(&frame, |page| page.find("[data-ready]").map(drop))?;
        let listen = "window.heard = []; addEventListener('message', ({ data }) => heard.push(data.type));";
        page.within(&frame, |page| page.script::<()>(listen))?;
        page.script::<()>(&format!(
            "{listen} for (const type of ['play', 'state']) frames[0].postMessage({{ recraft: 1, id: 1, type }}, '*');"
        ))?;
        let heard = |page: &Page, last: &str| {
            page.wait_for(last, || {
                let heard: Vec<String> = page.script("return heard;")?;
                Ok(heard.iter().any(|kind| kind == last).then_some(heard))
            })
        };
        // Messages keep their order, so an answer would arrive before this last one.
        page.within(&frame, |page| {
            heard(page, "state")?;
            page.wait_for_rest()?;
            page.script::<()>("parent.postMessage({ type: 'last' }, '*');")
        })?;
        assert_eq!(heard(page, "last")?, ["last"]);
        page.within(&frame, |page| page.find("#outline[data-playing='false']").map(drop))?;
        // The lab sends its own messages to the other origin, and browsers report this as a warning.
        page.forget_reports()
    });
}

#[test]
fn a_sandboxed_lab_works_without_an_origin() {
    in_each_browser(|page| {
        open(
            page,
            "sandboxed",
            "<recraft-lab id=a preset=three seed=3 sandbox='allow-scripts'></recraft-lab>",
        )?;
        page.within(&frame(page, "#a")?, |page| {
            assert_eq!(page.script::<String>("return origin;")?, "null");
            page.find("#begin")?.click()?;
            page.find("#outline[data-playing='true']").map(drop)
        })?;
        ask(page, "#a", "pause()")?;
        assert_eq!(
            ask(page, "#a", "load({ preset: 'three', seed: 3, ms: 50 })")?["hash"],
            json!(hash(Preset::Three, 3, 50_000))
        );
        let state = ask(page, "#a", "command('crash n1')")?;
        assert_eq!(state["nodes"][0]["up"], json!(false), "{state}");
        Ok(())
    });
}

#[test]
fn the_whole_page_works_in_a_sandboxed_frame() {
    in_each_browser(|page| {
        let whole = "<iframe id=a sandbox='allow-scripts' width=900 height=700 src='LAB/?preset=three&seed=3'></iframe>";
        open(page, "whole", whole)?;
        page.within(&page.find("#a")?, |page| {
            page.find("[data-ready='true']")?;
            page.find("#begin")?.click()?;
            page.find("#outline[data-playing='true']").map(drop)
        })
    });
}

#[test]
fn a_lab_follows_the_colours_of_its_page() {
    in_each_browser(|page| {
        open(page, "colours", "<recraft-lab id=a preset=three></recraft-lab>")?;
        let frame = frame(page, "#a")?;
        let theme = |page: &Page| {
            page.within(&frame, |page| {
                page.script::<String>("return document.documentElement.dataset.theme;")
            })
        };
        assert_eq!(theme(page)?, "light");
        page.script::<()>("document.documentElement.style.color = 'rgb(240 240 240)';")?;
        page.wait_until("the lab to be dark", || Ok(theme(page)? == "dark"))?;
        page.script::<()>("document.documentElement.style.color = '';")?;
        page.wait_until("the lab to be light", || Ok(theme(page)? == "light"))
    });
}

#[test]
fn a_scenario_in_an_attribute_runs_and_replaces_the_picture() {
    in_each_browser(|page| {
        let code = "recraft scenario 1&#10;nodes 3&#10;crash n2&#10;";
        open(
            page,
            "code",
            &format!("<recraft-lab id=a code='{code}' at=5><p id=picture>A picture</p></recraft-lab>"),
        )?;
        frame(page, "#a")?;
        let state = page.wait_for("the scenario to be told", || {
            let state = ask(page, "#a", "state()")?;
            Ok((state["ms"] == json!(5)).then_some(state))
        })?;
        assert_eq!(state["nodes"][1]["up"], json!(false), "{state}");
        page.wait_until("the picture to give way", || Ok(!page.find("#picture")?.is_shown()?))
    });
}

#[test]
fn the_authors_picture_stays_until_the_reader_starts_the_run() {
    in_each_browser(|page| {
        let code = "recraft scenario 1&#10;nodes 3&#10;crash n2&#10;";
        let body = format!(
            "<recraft-lab id=a start=press code='{code}'><p id=picture>A picture</p></recraft-lab><p id=below>Below</p>"
        );
        open(page, "pressed", &body)?;
        let below = page.find("#below")?.place()?;
        page.wait_until("the button that starts the lab", || {
            let is_hidden: bool = page
                .script("return document.querySelector('#a').shadowRoot.querySelector('.start').hidden;")?;
            Ok(!is_hidden)
        })?;
        page.wait_for_rest()?;
        assert!(page.find("#picture")?.is_shown()? && !page.find("#a > iframe")?.is_shown()?);
        let [x, y, width, height]: [f64; 4] = page.script(
            "const { x, y, width, height } = document.querySelector('#a').shadowRoot.querySelector('.start').getBoundingClientRect();
             return [x, y, width, height];",
        )?;
        page.click_at(x + width / 2.0, y + height / 2.0)?;
        page.wait_until("the lab", || page.find("#a > iframe")?.is_shown())?;
        assert!(!page.find("#picture")?.is_shown()?);
        let state = ask(page, "#a", "state()")?;
        assert_eq!((&state["playing"], &state["nodes"][1]["up"]), (&json!(true), &json!(false)), "{state}");
        assert_eq!(page.find("#below")?.place()?, below, "nothing has jumped");
        Ok(())
    });
}

#[test]
fn a_library_scenario_has_its_captions_and_a_page_can_play_it_to_its_end() {
    in_each_browser(|page| {
        open(page, "told", "<recraft-lab id=a scenario=merge></recraft-lab><p id=below>Below</p>")?;
        let below = page.find("#below")?.place()?;
        let lab = frame(page, "#a")?;
        page.within(&lab, |page| {
            page.wait_for_text("A merge of two clusters")?;
            page.wait_for_text("Two clusters merge by a two-phase commit")?;
            page.find("#lesson-next")?.click()?;
            page.wait_until("the next caption", || {
                Ok(page.find("#lesson")?.attribute("data-place")?.as_deref() == Some("1"))
            })
        })?;
        page.script::<()>("scrollTo(0, 0);")?;
        assert_eq!(page.find("#below")?.place()?, below, "nothing has jumped");
        // A page that plays the scenario does not press Next.
        ask(page, "#a", "play(10)")?;
        page.wait_until("the merge", || {
            let state = ask(page, "#a", "state()")?;
            let merged = state["clusters"].as_array().is_some_and(|clusters| {
                clusters.iter().any(|cluster| cluster["members"].as_array().map(Vec::len) == Some(6))
            });
            Ok(merged)
        })
    });
}

#[test]
fn events_go_on_after_an_attribute_has_changed() {
    in_each_browser(|page| {
        open(page, "events", "<recraft-lab id=a preset=three seed=3></recraft-lab>")?;
        ask(page, "#a", "events('milestones')")?;
        page.script::<()>("const lab = document.querySelector('#a'); lab.dataset.heard = ''; lab.setAttribute('seed', '4');")?;
        ask(page, "#a", "play(5)")?;
        page.wait_until("an event", || {
            let heard: String = page.script("return document.querySelector('#a').dataset.heard;")?;
            Ok(heard.contains("became-leader"))
        })
    });
}

#[test]
fn the_whole_lab_opens_with_this_run_at_this_moment() {
    in_each_browser(|page| {
        open(page, "opened", "<recraft-lab id=a preset=three seed=3></recraft-lab>")?;
        ask(page, "#a", "seek(100)")?;
        page.within(&frame(page, "#a")?, |page| {
            // The browser follows the link in the same moment.
            page.script::<()>(
                "addEventListener('click', (event) => {
                     const link = event.target.closest('a');
                     if (event.isTrusted || !link) return;
                     event.preventDefault();
                     document.body.dataset.opened = link.href;
                 });",
            )?;
            page.find("#open-in-lab")?.click()?;
            page.wait_until("the address", || {
                let opened: String = page.script("return document.body.dataset.opened ?? '';")?;
                Ok(opened.contains("#r="))
            })
        })
    });
}

const WITH_CAPTIONS: &str = "<script type='text/recraft'>
recraft scenario 1
title \"A node stops\"
nodes 3
say \"Three nodes have started.\"
ask \"Does n2 run after a crash?\" choices \"Yes\" when n1 is down | \"No\" when n2 is down
crash n2
reveal because \"A node that has crashed does nothing.\"
</script>";

#[test]
fn an_embedded_scenario_shows_its_captions_and_questions() {
    in_each_browser(|page| {
        open(page, "captions", &format!("<recraft-lab id=a controls=all>{WITH_CAPTIONS}</recraft-lab>"))?;
        let frame = frame(page, "#a")?;
        page.within(&frame, |page| {
            let says = || page.find("#lesson-says")?.text();
            page.wait_for_text("Three nodes have started.")?;
            assert_eq!(page.find("h1")?.text()?, "A node stops");
            page.expect_accessible("an embedded scenario with captions")?;
            page.find("#lesson-next")?.click()?;
            page.wait_until("the question", || Ok(says()?.contains("Does n2 run")))?;
            crate::lessons::choose(page, 1)?;
            page.find("[data-choice='1'].chosen")?;
            page.find("#lesson-next")?.click()?;
            page.wait_until("the answer", || Ok(says()?.contains("Correct")))?;
            page.find("#lesson-next")?.click()?;
            // The author's last sentence stays.
            page.wait_until("the end", || {
                let is_over = page.find("#lesson")?.attribute("data-place")?.as_deref() == Some("3");
                Ok(is_over && says()?.contains("A node that has crashed does nothing."))
            })?;
            page.find("#lesson-next")?.click()?;
            page.wait_for_text("Three nodes have started.")
        })
    });
}

#[test]
fn autoplay_starts_an_embedded_scenario_at_the_given_moment() {
    in_each_browser(|page| {
        let code = "recraft scenario 1&#10;nodes 3&#10;";
        open(page, "autoplay", &format!("<recraft-lab id=a autoplay at=640ms code='{code}'></recraft-lab>"))?;
        frame(page, "#a")?;
        page.wait_until("the run to play", || {
            let state = ask(page, "#a", "state()")?;
            let is_there = state["ms"].as_f64().is_some_and(|ms| ms >= 640.0);
            Ok(state["playing"] == json!(true) && is_there)
        })
    });
}

#[test]
fn a_dark_lab_is_printed_in_light_colours() {
    in_each_browser(|page| {
        open(page, "printed", "<recraft-lab id=a preset=three theme=dark></recraft-lab>")?;
        let frame = frame(page, "#a")?;
        page.within(&frame, |page| {
            let light = |event: &str| -> Outcome<u32> {
                page.script(&format!(
                    "dispatchEvent(new Event('{event}'));
                     return new Promise((done) => setTimeout(() => {{
                         const copy = document.createElement('canvas').getContext('2d', {{ willReadFrequently: true }});
                         copy.drawImage(document.querySelector('#stage canvas'), 0, 0);
                         done(copy.getImageData(3, 3, 1, 1).data[0]);
                     }}));"
                ))
            };
            assert!(light("none")? < 60);
            assert!(light("beforeprint")? > 200);
            page.wait_until("the dark colours", || Ok(light("afterprint")? < 60))
        })
    });
}

#[test]
fn a_lab_opens_valid_logs_and_refuses_invalid_logs() {
    in_each_browser(|page| {
        let log = r#"{"raft-trace":1,"nodes":["n1","n2"],"unit":"us"}\n{"node":"n1","event":"state","role":"leader","term":2}\n{"node":"n2","event":"state","role":"leader","term":2}"#;
        open(page, "log", "<recraft-lab id=a preset=three></recraft-lab>")?;
        let frame = frame(page, "#a")?;
        let refused = ask(page, "#a", "load({ trace: 'meow' })")?;
        assert_eq!(refused["code"], "trace", "{refused}");
        page.within(&frame, |page| {
            assert!(page.find("#stage")?.is_shown()?);
            Ok(())
        })?;
        ask(page, "#a", &format!("load({{ trace: '{log}' }})"))?;
        page.within(&frame, |page| {
            assert_eq!(page.find("#trace-verdict")?.text()?, "n1 and n2 were both leader in term 2.");
            assert!(page.find("#stage")?.is_shown()? && page.find("#clock")?.text()?.contains("2 of 2"));
            page.expect_accessible("an embedded log")
        })?;

        // The messages act on the log.
        let clock = |state: &Value| (state["ms"].as_f64(), state["playing"].as_bool());
        let state = ask(page, "#a", "seek(0)")?;
        assert_eq!(
            (clock(&state), &state["clusters"][0]["leader"]),
            ((Some(0.0), Some(false)), &json!("n1"))
        );
        assert_eq!(ask(page, "#a", "play(0.001)")?["playing"], json!(true));
        assert_eq!(clock(&ask(page, "#a", "pause()")?).1, Some(false));
        let state = ask(page, "#a", "until('n2 leads')")?;
        assert_eq!((clock(&state), &state["line"]), ((Some(10.0), Some(false)), &json!(3)));
        assert_eq!(clock(&ask(page, "#a", "step('back')")?).0, Some(0.0));
        assert_eq!(ask(page, "#a", "seek(99999)")?["code"], "too-far");
        assert_eq!(ask(page, "#a", "command('crash n1')")?["code"], "impossible");
        assert_eq!(ask(page, "#a", "until('n9 leads')")?["code"], "impossible");
        ask(page, "#a", "load({ preset: 'three' })")?;
        page.within(&frame, |page| page.wait_until("the stage", || page.find("#stage")?.is_shown()))
    });
}

#[test]
fn early_calls_apply_to_the_scenario_inside_the_element() {
    in_each_browser(|page| {
        let body = "<recraft-lab id=a start=press><script type='text/recraft'>\nrecraft scenario 1\nnodes 3\n\ncrash n2\n</script></recraft-lab>";
        open(page, "inside", body)?;
        // The lab has not loaded anything yet.
        let state = ask(page, "#a", "command('crash n1')")?;
        let up: Vec<&Value> = (0..3).map(|node| &state["nodes"][node]["up"]).collect();
        assert_eq!(up, [&json!(false), &json!(false), &json!(true)], "{state}");
        assert_eq!(state["nodes"].as_array().map(Vec::len), Some(3), "{state}");
        Ok(())
    });
}

#[test]
fn a_scenario_is_found_if_markdown_moves_it() {
    in_each_browser(|page| {
        let body = "<p><recraft-lab id=a size=small></p>\n<script type='text/recraft'>\nrecraft scenario 1\nnodes 3\n\ncrash n2\n</script>\n<p></recraft-lab></p>";
        open(page, "markdown", body)?;
        let state = ask(page, "#a", "state()")?;
        assert_eq!(state["nodes"].as_array().map(Vec::len), Some(3), "{state}");
        assert_eq!(state["nodes"][1]["up"], json!(false), "{state}");
        Ok(())
    });
}

#[test]
fn a_scenario_with_an_error_shows_only_the_error() {
    in_each_browser(|page| {
        let code = "recraft scenario 1&#10;nodes 3&#10;crush n2&#10;";
        let body = format!("<recraft-lab id=a code='{code}'><p id=picture>A picture</p></recraft-lab>");
        open(page, "broken", &body)?;
        let refused = ask(page, "#a", "play()")?;
        assert_eq!(refused["code"], "scenario", "{refused}");
        let said: String = page.script(
            "return document.querySelector('#a').shadowRoot.querySelector('[role=alert]').textContent;",
        )?;
        assert!(said.contains("line 3, column 1") && said.contains("did you mean"), "{said}");
        assert!(page.find("#picture")?.is_shown()? && !page.find("#a > iframe")?.is_shown()?);
        // Another run can still be loaded, and replaces the error message.
        let state = ask(page, "#a", "load({ preset: 'five' })")?;
        assert_eq!(state["nodes"].as_array().map(Vec::len), Some(5), "{state}");
        assert!(page.find("#a > iframe")?.is_shown()?);
        // The author also finds the message in the console.
        assert!(page.trouble()?.iter().all(|report| report.text.contains("line 3, column 1")));
        page.forget_reports()
    });
}

#[test]
fn a_lab_accepts_properties_and_the_values_true_and_false() {
    in_each_browser(|page| {
        let body = "<recraft-lab id=a preset=three start=press autoplay=false sandbox=false></recraft-lab>\
                    <recraft-lab id=b preset=three start=press autoplay=true play=false></recraft-lab>";
        open(page, "frameworks", body)?;
        let address = |page: &Page, lab: &str| {
            let frame = page.find(&format!("{lab} > iframe"))?;
            frame.attribute("src").map(Option::unwrap_or_default)
        };
        let sandbox = page.find("#a > iframe")?.attribute("sandbox")?;
        assert!(!address(page, "#a")?.contains("autoplay") && sandbox.is_none(), "{sandbox:?}");
        let other = address(page, "#b")?;
        assert!(other.contains("autoplay=1") && !other.contains("play=f"), "{other}");

        // React sets `play` as a property, because the element has a method with this name.
        page.script::<()>("document.querySelector('#a').play = true;")?;
        page.wait_until("the attribute", || Ok(address(page, "#a")?.contains("&play=1")))?;
        let state = ask(page, "#a", "play(0.1)")?;
        assert_eq!(state["playing"], json!(true), "{state}");
        page.script::<()>("document.querySelector('#a').play = false;")?;
        page.wait_until("the attribute to be gone", || Ok(!address(page, "#a")?.contains("&play=1")))
    });
}

#[test]
fn buttons_of_the_page_follow_the_captions_and_the_scenario() {
    in_each_browser(|page| {
        let scenario = "recraft scenario 1\nnodes 3\nsay \"One.\"\nafter 1s\nsay \"Two.\"\nafter 1s\ncrash n2\nsay \"Three.\"\n";
        let body = format!("<recraft-lab id=a><script type='text/recraft'>{scenario}</script></recraft-lab>");
        open(page, "captions", &body)?;
        let frame = frame(page, "#a")?;
        let shows = |text: &str| page.within(&frame, |page| page.wait_for_text(text));
        ask(page, "#a", "state()")?;
        shows("One.")?;
        ask(page, "#a", "step('caption')")?;
        shows("Two.")?;
        ask(page, "#a", "step('caption-back')")?;
        shows("One.")?;
        // The later commands of the scenario are carried out on the way.
        let state = ask(page, "#a", "until('n2 is down')")?;
        assert_eq!((&state["ms"], &state["nodes"][1]["up"]), (&json!(2000), &json!(false)), "{state}");
        ask(page, "#a", "load({ scenario: 'merge' })")?;
        let state = ask(page, "#a", "until('c3 has a leader')")?;
        assert!(state["clusters"].to_string().contains("c3"), "{state}");
        Ok(())
    });
}
