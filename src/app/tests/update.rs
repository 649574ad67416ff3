//! The offer of a newer build.

use crate::browser::simulated::BROWSER;
use crate::keep;
use crate::msg::{Dialog, ExplorerMsg, Msg, UpdateMsg};

use super::lab::Lab;

fn outdated(url: &str) -> Lab {
    let mut lab = Lab::open(url);
    assert_eq!(lab.text("update"), "");
    lab.send(Msg::Update(UpdateMsg::Found));
    lab
}

fn reloads() -> u32 {
    BROWSER.with_borrow(|browser| browser.reloads)
}

#[test]
fn the_offer_outlasts_other_actions_and_accepting_keeps_the_run() {
    let mut lab = Lab::slow_write();
    lab.send(Msg::Update(UpdateMsg::Found));
    lab.write_note(800_000, "Look");
    let run = lab.session().run();
    assert!(lab.text("update").contains("A new version") && reloads() == 0);
    lab.run("#update-accept");
    assert_eq!(reloads(), 1);
    lab.run("reload");
    assert_eq!((lab.session().run(), lab.session().notes().len()), (run, 1));
}

#[test]
fn the_first_screen_has_the_offer_and_stays() {
    let mut lab = outdated("");
    assert!(lab.app.page.is_first_screen() && lab.text("update").contains("Reload to update"));
    lab.run("#update-dismiss");
    assert!(lab.app.page.is_first_screen() && lab.text("update").is_empty() && reloads() == 0);
}

#[test]
fn without_a_network_the_page_stays_and_can_try_again() {
    let mut lab = outdated("?preset=three");
    BROWSER.with_borrow_mut(|browser| browser.is_offline = true);
    lab.run("#update-accept");
    assert!(lab.text("update").contains("Check your connection") && reloads() == 0);
    BROWSER.with_borrow_mut(|browser| browser.is_offline = false);
    lab.run("#update-accept");
    assert_eq!(reloads(), 1);
}

#[test]
fn work_that_cannot_be_stored_prevents_the_reload() {
    let mut lab = Lab::slow_write();
    keep::make_full(true);
    lab.write_note(800_000, "Look");
    lab.send(Msg::Update(UpdateMsg::Found));
    lab.run("#update-accept");
    assert!(lab.text("update").contains("would lose your work") && reloads() == 0);
}

#[test]
fn a_build_that_arrives_during_a_dialog_or_a_talk_waits() {
    for (begin, end) in
        [(Msg::Open(Some(Dialog::Share)), Msg::Open(None)), (Msg::Present(true), Msg::Present(false))]
    {
        let mut lab = outdated("?preset=three");
        lab.send(begin);
        lab.send(Msg::Update(UpdateMsg::Loaded));
        lab.send(end);
        assert!(lab.text("update").contains("A new version") && reloads() == 0);
    }
}

#[test]
fn there_is_no_offer_during_a_talk_or_a_search() {
    for begin in [Msg::Present(true), Msg::Explorer(ExplorerMsg::Start)] {
        let mut lab = outdated("?preset=three");
        lab.send(begin);
        assert_eq!(lab.text("update"), "");
    }
}
