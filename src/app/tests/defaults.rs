//! A failing scenario fails, an option of a URL that has no effect says so, and a link contains no secret.

use recraft_protocol::edition::Edition;
use recraft_share::text;

use crate::features::sharing::model::NewLink;
use crate::features::sharing::view::Link;
use crate::msg::{Dialog, EditorMsg, LectureMsg, Msg};

use super::lab::Lab;

/// It passes in edition 3 by luck.
const FAILS: &str = "recraft scenario 1\nseed 6\nnodes 3\nuntil c1 has a leader\nload 3 clients, pausing 20ms\nafter 500ms\n\
                     crash the leader of c1\nuntil c1 has a leader within 5s\nexpect n1 leads\nsay \"n1 is the new leader.\"\n";
const TASK: &str =
    "recraft scenario 1\nnodes 3\ntask \"Stop n1\"\ngoal n1 is down\nsolution\ncrash n1 # SECRET\n";

fn in_editor(text: &str) -> Lab {
    let mut lab = Lab::open("?preset=three");
    lab.open_dialog(Dialog::Writing);
    lab.send(Msg::Editor(EditorMsg::Typed(text.into())));
    lab.run("#writing-play");
    lab
}

/// The text in a link, after `begin`.
fn content(link: &str, begin: &str) -> String {
    let (_, code) = link.split_once(begin).unwrap_or_else(|| panic!("{link}"));
    String::from_utf8(text::read(code.split('&').next().unwrap()).unwrap().1).unwrap()
}

#[test]
fn one_press_plays_a_failing_scenario_in_the_edition_in_which_it_passes() {
    for (open, inputs) in
        [Lab::with_scenario, in_editor].into_iter().flat_map(|open| [(open, ""), (open, "reload")])
    {
        let mut lab = open(FAILS);
        lab.run(inputs);
        assert_eq!(lab.session().edition(), Edition::LATEST);
        lab.assert_says("Line 9");
        assert_eq!(lab.text("use-edition"), "Use edition 3");
        lab.run("#use-edition");
        assert_eq!((lab.session().edition(), lab.has("notice")), (Edition::RECOVERY, false));
    }
    let mut lab = in_editor(FAILS);
    lab.run("#use-edition");
    assert_eq!(lab.app.editor.writing.text.as_str(), FAILS.replace("seed 6", "edition 3\nseed 6"));

    let mut lab = in_editor(FAILS);
    lab.send(Msg::Editor(EditorMsg::Typed(TASK.into())));
    lab.run("#use-edition");
    assert_eq!((lab.session().edition(), lab.app.editor.writing.text.as_str()), (Edition::RECOVERY, TASK));
}

#[test]
fn a_task_whose_start_or_solution_needs_an_earlier_edition_is_offered_that_edition() {
    let task = "task \"Stop n2\"\ngoal n2 is down\n";
    let (start, rest) = FAILS.split_once("expect").unwrap();
    for text in
        [format!("{start}expect{rest}{task}"), format!("{start}{task}solution\nexpect n1 leads\ncrash n2\n")]
    {
        let mut lab = Lab::with_scenario(&text);
        assert_eq!(lab.session().edition(), Edition::LATEST);
        lab.run("#use-edition");
        assert_eq!((lab.session().edition(), lab.has("notice")), (Edition::RECOVERY, false));
    }
}

#[test]
fn a_new_link_to_a_failing_scenario_names_its_edition() {
    let line = format!("\nedition {}\n", Edition::LATEST);
    let link = NewLink::of(Lab::with_scenario(FAILS).session(), false, None).unwrap().text(None);
    assert!(content(&link, "scenario=").contains(&line));
    assert!(in_editor(FAILS).app.editor.writing.to_export().contains(&line));
}

#[test]
fn no_link_contains_the_solution_of_a_task_or_a_comment_of_a_lecture() {
    let mut lab = in_editor(TASK);
    lab.open_dialog(Dialog::Share);
    let mut links = vec![
        lab.app.sharing.form.for_students.clone().unwrap().to_string(),
        lab.app.sharing.form.html.to_string(),
    ];
    for text in [TASK.to_owned(), TASK.replace("nodes 3", "nodes many")] {
        links.push(NewLink::scenario(&text, Edition::LATEST).text(None));
    }
    lab.run("Escape m");
    lab.open_dialog(Dialog::Lecture);
    links.push(lab.app.lectures.items()[0].address().unwrap().to_owned());
    for link in links {
        let text = content(&link, "scenario=");
        assert!(text.contains("goal n1 is down") && !text.contains("SECRET"), "{text}");
    }

    lab.send(Msg::Lecture(LectureMsg::Type("# Who leads?\n<!-- SECRET -->\n".into())));
    lab.wait();
    let Some(Link::Made(link)) = &lab.app.lectures.link else { panic!("there is no link") };
    assert_eq!(content(link, "lecture="), "# Who leads?\n");
    assert!(!lab.page_text().contains("cut off long links"));
    lab.send(Msg::Lecture(LectureMsg::Type(format!("# Who leads?\n{}", "A long text. ".repeat(200)))));
    lab.wait();
    lab.assert_says("cut off long links");
}

#[test]
fn the_dialog_shows_what_it_hides_as_front_matter() {
    let mut lab = Lab::open("?preset=three");
    lab.open_dialog(Dialog::Lecture);
    for (text, is_hidden) in
        [("---\ntitle: Raft\n\n# Welcome\n---\n# Two", true), ("# Welcome\n---\n# Two", false)]
    {
        lab.send(Msg::Lecture(LectureMsg::Type(text.into())));
        lab.wait();
        assert_eq!(lab.text("lecture-front-matter").contains("# Welcome"), is_hidden, "{text}");
    }
}

#[test]
fn an_option_of_a_url_that_has_no_effect_says_so() {
    let clients = |lab: &Lab| lab.session().history().run().commands.len();
    let lab = Lab::open("?preset=three&load=32");
    assert_eq!((clients(&lab), lab.has("notice")), (1, false));
    for (url, words) in [
        ("?preset=three&load=33", "at most 32 clients"),
        ("embed?preset=three&load=60", "at most 32 clients"),
        ("?scenario=merge&load=3", "load=3, which is ignored: only a new run"),
        ("?lesson=02-leader-election&load=3", "load=3, which is ignored: only a new run"),
        ("?scenario=watch-a-split&step=10", "asks for step 10, but the last one is step 8"),
    ] {
        Lab::open(url).assert_says(words);
    }
    assert!(!Lab::open("?scenario=watch-a-split&step=9").has("notice"), "this is the end");
}
