//! Tests of whole figures.

use recraft_scenario::{parse, play};
use recraft_scene::animate::Animation;
use recraft_scene::compose::still_at;
use serde_json::{Value, json};

use crate::file::Film;
use crate::renderer::FilmRenderer;
use crate::shape::Width;
use crate::story::Story;
use crate::{Figure, Request, answer, draw, english_library};

const CRASH: &str = "recraft scenario 1\nnodes 3\nnames n1 \"db\"\nn1 times out\nuntil n1 leads\n\
    say \"n1 is the **primary**.\" then \"Stop n1\"\ncrash n1\nuntil c1 has a leader\nsay \"Another `node` leads.\"";

fn request(attributes: &[(&str, &str)]) -> Request {
    let attributes = attributes.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
    Request { attributes, address: "films/".into() }
}

fn figure(attributes: &[(&str, &str)]) -> Figure {
    draw(&request(attributes), &english_library())
}

fn wide_file(figure: &Figure) -> &str {
    &figure.files[&figure.attributes["film"]["films/".len()..]]
}

fn metadata(figure: &Figure) -> Value {
    let file = roxmltree::Document::parse(wide_file(figure)).unwrap();
    let text = file.descendants().find(|node| node.has_tag_name("metadata")).unwrap().text().unwrap();
    serde_json::from_str(text).unwrap()
}

/// One field of each stop.
fn of_stops(figure: &Figure, field: &str) -> Vec<Value> {
    metadata(figure)["stops"].as_array().unwrap().iter().map(|stop| stop[field].clone()).collect()
}

#[test]
fn a_film_has_the_words_the_buttons_and_the_states_of_its_captions() {
    let figure = figure(&[("code", CRASH)]);
    assert_eq!(of_stops(&figure, "next"), ["Stop db", "Start again"]);
    let says = of_stops(&figure, "says");
    assert_eq!((&says[0][0]["text"], &says[0][0]["named"]), (&json!("db"), &json!("")));
    assert_eq!(says[0][2], json!({ "text": "primary", "bold": true }));
    assert_eq!(says[1][1], json!({ "text": "node", "code": true }));
    let end = play(&parse(CRASH).unwrap()).world;
    assert_eq!(of_stops(&figure, "hash")[1], format!("{:016x}", end.state_hash()));
    let outlines = of_stops(&figure, "outline");
    assert!(outlines[0][1].as_str().unwrap().starts_with("db, leader"), "{outlines:?}");
    assert!(outlines[1][1].as_str().unwrap().starts_with("db, down"), "{outlines:?}");
}

#[test]
fn a_film_counts_the_steps_of_its_author() {
    let counts = |code: &str| of_stops(&figure(&[("code", code)]), "count");
    assert_eq!(counts(CRASH), ["1 of 2", "2 of 2"]);
    let with_opening_and_end = CRASH.replace("nodes 3", "title \"A crash\"\nnodes 3") + "\nafter 1s";
    assert_eq!(
        counts(&with_opening_and_end),
        [Value::Null, json!("1 of 2"), json!("2 of 2"), json!("2 of 2")]
    );
    assert_eq!(counts("recraft scenario 1\nnodes 3\nsay \"The only step.\""), [Value::Null]);
}

#[test]
fn a_reel_says_how_much_time_it_leaves_out() {
    let meanwhile = |wait: &str| {
        let code = format!("recraft scenario 1\nnodes 1\nat 1s say \"One.\"\nafter {wait} say \"Two.\"");
        of_stops(&figure(&[("code", &code)]), "meanwhile").remove(1)
    };
    assert_eq!(meanwhile("30ms"), "Playing…");
    assert_eq!(meanwhile("5s"), "Playing… The film leaves out 4.96 s.");
}

#[test]
fn the_quiet_time_is_left_out_but_an_election_in_the_middle_is_shown() {
    let code = "recraft scenario 1\nnodes 3\nsay \"Before.\"\nafter 3s say \"After.\"";
    let figure = figure(&[("code", code)]);
    assert!(wide_file(&figure).contains(">candidate<"));
    assert!(of_stops(&figure, "reelMs")[1].as_u64().unwrap() < 6_000);
}

#[test]
fn each_reel_ends_with_the_nodes_where_the_lab_has_them_after_a_jump() {
    for name in ["watch-a-split", "merge", "figure-8", "chapter-1"] {
        let story = Story::of(&request(&[("scenario", name)]), &english_library()).unwrap();
        let mut renderer = FilmRenderer::new(&story, Width::Narrow.stage(&story));
        renderer.jump_to(0);
        for place in story.places().skip(1) {
            let last = renderer.go_on_to(place).last;
            let still = still_at(renderer.world(), &renderer.view_at(place), &last.cue);
            for node in still.nodes() {
                let off = last.node(node.id).unwrap().at.distance(node.at);
                assert!(off < 1.0, "{name}, place {place}: {} is off by {off}", node.id);
            }
        }
    }
}

#[test]
fn a_guided_move_has_its_targets_and_a_question_ends_the_film() {
    let code = "recraft scenario 1\nnodes 3\nyour move \"Crash two.\"\ncrash n1\ncrash n2\n\
        ask \"Who leads?\" answer \"No node.\"\nsay \"The secret.\"";
    let figure = figure(&[("code", code)]);
    assert_eq!(figure.warnings, []);
    assert_eq!(of_stops(&figure, "needsProgram"), [Value::Null, json!("here")]);
    let your_move = of_stops(&figure, "yourMove").remove(0);
    assert_eq!(your_move["how"]["text"], "Press n1 and n2 to crash them");
    let targets = your_move["targets"].as_array().unwrap();
    assert_eq!(targets.iter().map(|it| &it["sign"]["text"]).collect::<Vec<_>>(), ["Crash n1", "Crash n2"]);
    assert!(targets[0]["area"]["round"] == true && targets[0]["area"] != targets[1]["area"]);
    for text in [wide_file(&figure), &figure.html[figure.html.find("<picture").unwrap()..]] {
        assert!(!text.contains("No node.") && !text.contains("The secret."));
    }
}

#[test]
fn a_film_ends_where_a_side_road_begins_or_the_reader_becomes_a_node() {
    let split = figure(&[("scenario", "watch-a-split"), ("step", "1")]);
    assert_eq!(of_stops(&split, "needsProgram").last().unwrap(), "next");
    assert_eq!(of_stops(&split, "next").last().unwrap(), "Add clients");
    let story = Story::of(&request(&[("scenario", "chapter-1")]), &english_library()).unwrap();
    let first_as_node = (0..).find(|place| story.lesson.script.you_at(*place).is_some());
    assert_eq!(Some(*story.places().end()), first_as_node);
}

#[test]
fn a_narrow_film_has_room_for_two_clients() {
    let story =
        Story::of(&request(&[("scenario", "why-a-split-is-hard"), ("step", "3")]), &english_library())
            .unwrap();
    let film = Film::of(&story, Width::Narrow.stage(&story)).unwrap();
    assert_eq!(film.start.clients().map(|client| client.id.to_string()).collect::<Vec<_>>(), ["k1", "k2"]);
}

#[test]
fn the_step_counts_the_captions_of_the_author() {
    let code = CRASH.replace("nodes 3", "title \"A crash\"\nnodes 3");
    let from_opening = figure(&[("code", &code)]);
    assert_eq!(of_stops(&from_opening, "step"), [0, 1, 2]);
    let from_second = figure(&[("code", &code), ("step", "2")]);
    assert_eq!(
        (&metadata(&from_opening)["startStep"], &metadata(&from_second)["startStep"]),
        (&json!(0), &json!(2))
    );
    assert!(from_second.html.ends_with("<ol><li>Another node leads.</li></ol></recraft-lab>"));
}

#[test]
fn a_figure_without_a_film_says_why() {
    let note = |attributes: &[(&str, &str)]| {
        let figure = figure(attributes);
        assert!(figure.files.is_empty() && figure.warnings.is_empty() && !figure.html.contains("film="));
        figure.note.unwrap()
    };
    assert!(note(&[("code", "recraft scenario 1\nnodes 3")]).ends_with("it has no captions"));
    assert!(note(&[("scenario", "6-region-fails")]).ends_with("it is an experiment"));
    assert!(note(&[("scenario", "level-2-whose-log")]).ends_with("the reader is a node in it"));
    for (name, value) in
        [("autoplay", ""), ("play", "true"), ("at", "1s"), ("controls", "all"), ("size", "fill")]
    {
        assert!(note(&[("code", CRASH), (name, value)]).contains(&format!("option {name} ")), "{name}");
    }
    assert_eq!(figure(&[("code", CRASH), ("autoplay", "false"), ("controls", "few")]).files.len(), 2);
}

#[test]
fn a_wrong_figure_has_a_warning_with_its_line() {
    let warning = |attributes: &[(&str, &str)]| {
        let figure = figure(attributes);
        assert!(figure.files.is_empty() && figure.html.starts_with("<recraft-lab"));
        let first = &figure.warnings[0];
        format!("{}: {}", first.line, first.text)
    };
    assert!(warning(&[("code", &CRASH.replace("crash n1", "crush n1"))]).starts_with("7: "));
    assert!(warning(&[("code", &CRASH.replace("crash n1", "expect n2 leads"))]).starts_with("7: "));
    assert_eq!(warning(&[("code", CRASH), ("step", "3")]), "0: there is no step 3; this scenario has 2");
    assert!(warning(&[("code", CRASH), ("step", "0")]).contains("a whole number from 1"));
    assert!(warning(&[("scenario", "merg")]).ends_with("did you mean merge?"));
    assert!(answer("{", &[]).contains("the request cannot be read"));
}

#[test]
fn the_words_of_an_author_stay_text() {
    let code = "recraft scenario 1\nnodes 3\nnames n1 \"<b>\"\nsay \"n1 & {{ x }} </metadata> \\\"]]>\\\"\"";
    let figure = figure(&[("code", code), ("title", "\"><script>")]);
    assert_eq!(of_stops(&figure, "says")[0][1]["text"], " & {{ x }} </metadata> \"]]>\"");
    let html = &figure.html;
    assert!(!html.contains("<b>") && !html.contains("<script") && !html.contains('\n'), "{html}");
    assert!(html.contains("<li>&lt;b&gt; &amp; &#123;&#123; x }}"), "{html}");
}

#[test]
fn the_fingerprint_ignores_only_white_space() {
    let of = |attributes: &[(&str, &str)]| metadata(&figure(attributes))["fingerprint"].clone();
    let own = of(&[("code", CRASH)]);
    assert_eq!(of(&[("code", &CRASH.replace('\n', " \r\n"))]), own);
    assert_ne!(of(&[("code", &CRASH.replace("Stop", "Stip"))]), own);
    assert_ne!(of(&[("code", CRASH), ("size", "small")]), own);
}

#[test]
#[ignore = "slow"]
fn a_film_that_would_be_too_large_has_only_still_pictures() {
    let captions = "after 200ms say \"More.\"\n".repeat(12);
    let figure = figure(&[(
        "code",
        &format!(
            "recraft scenario 1\nnodes 5\nuntil c1 has a leader\nload 5 clients, pausing 5ms\n{captions}"
        ),
    )]);
    assert_eq!(of_stops(&figure, "step").len(), 12);
    assert!(!wide_file(&figure).contains("<animate"));
}

#[test]
fn the_first_screen_plays_once_and_has_all_colours_of_its_last_picture() {
    use recraft_scene::first_screen::{cue, view};
    use recraft_scene::palette::Theme;
    use recraft_scene::view::View;

    let size = (366.0, 400.0);
    let animation = crate::first_screen::animation(size);
    assert!((3_000..12_000).contains(&animation.length_once_ms()), "{}", animation.length_once_ms());
    let svg = crate::first_screen::svg(&animation, size, Theme::Light);
    let toy = recraft_scenario::moves::first_toy().unwrap();
    let mut run = toy.run().clone();
    let played = toy.play(&[]);
    run.commands.extend(played.commands);
    let end = still_at(&run.play(played.outlook.end_us), &view(&View::sized(size.0, size.1)), &cue());
    let end = Animation::still(&end).svg(1, "", Some(Theme::Light));
    let colours = end.split('#').skip(1).map(|rest| &rest[..6]);
    assert!(colours.clone().count() > 5 && colours.into_iter().all(|colour| svg.contains(colour)));
    assert!(!svg.contains(".begin"), "it repeats");
}
