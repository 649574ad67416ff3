//! Which runs have keyed chance.

use recraft_session::Preset;
use recraft_sim::chance::Chance;

use super::lab::Lab;
use crate::msg::Msg;

fn chance(lab: &Lab) -> Chance {
    lab.session().world().setup().chance
}

#[test]
fn only_new_runs_have_keyed_chance() {
    for url in ["", "?preset=three", "?seed=7&chance=keyed", "embed?seed=7&chance=keyed"] {
        assert_eq!(chance(&Lab::open(url)), Chance::Keyed, "{url}");
    }
    for url in
        ["?seed=7", "?chance=shared", "embed?preset=three", "?scenario=chapter-1", "?lesson=level-1-one-vote"]
    {
        assert_eq!(chance(&Lab::open(url)), Chance::Shared, "{url}");
    }
}

#[test]
fn the_seed_of_a_new_run_gives_the_same_run_again() {
    let mut lab = Lab::open("?seed=7");
    lab.send(Msg::Start { preset: Preset::Five, seed: None });
    let first = lab.session().run();
    assert_eq!(first.setup.chance, Chance::Keyed);
    lab.send(Msg::Start { preset: Preset::Five, seed: Some(first.setup.seed) });
    assert_eq!(lab.session().run(), first);
}

#[test]
fn the_seed_of_a_url_gives_the_same_run_again() {
    let mut lab = Lab::open("?seed=7");
    let first = lab.session().run();
    for seed in [8, 7] {
        lab.send(Msg::Start { preset: Preset::Five, seed: Some(seed) });
    }
    assert_eq!(lab.session().run(), first);
}

#[test]
fn a_reload_keeps_the_chance() {
    for url in ["?preset=three", "?preset=three&seed=7"] {
        let mut lab = Lab::open(url);
        lab.run("n n");
        let before = lab.session().world().full_hash();
        lab.run("reload");
        assert_eq!(lab.session().world().full_hash(), before, "{url}");
    }
}
