//! The names that a scenario gives its nodes.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};
use recraft_share::{Packing, text};

use crate::keeping::reload;
use crate::share::link;

fn open(page: &Page, lines: &str) -> Outcome {
    let code = text::write(Packing::Plain, format!("recraft scenario 1\nnodes 3\n{lines}").as_bytes());
    page.go_to(&format!("{}#scenario={code}", page.url()))
}

fn wait_for_name_of_n1(page: &Page, name: &str) -> Outcome {
    page.wait_until(name, || {
        let line: String = page.script("return document.querySelector('#outline-n1')?.textContent ?? '';")?;
        Ok(line.starts_with(name))
    })
}

#[test]
fn each_run_has_the_names_of_its_own_scenario_or_experiment() {
    in_each_browser(|page| {
        open(page, "names n1 \"etcd-0\"\nlet boss be n1\nsay \"{boss} waits, like n2.\"")?;
        page.wait_for_text("etcd-0 waits, like n2.")?;
        wait_for_name_of_n1(page, "etcd-0,")?;
        page.open_tool("What if?")?;
        assert_eq!(page.find("input[aria-label='n1 is']")?.value()?, "etcd-0");
        page.press(key::ESCAPE)?;

        open(page, "say \"Now n1 has no name.\"")?;
        page.wait_for_text("Now n1 has no name.")?;
        wait_for_name_of_n1(page, "n1,")?;

        open(
            page,
            "names n1 \"vault-a\"\nseeds 10\nuntil c1 has a leader\nmeasure elections within 1s\ncrash n2",
        )?;
        page.find("[data-complete=true]")?;
        page.find("#dots-0")?.focus()?;
        page.press(key::END)?;
        page.find("#what-if-watch")?.click()?;
        wait_for_name_of_n1(page, "vault-a,")?;
        reload(page)?;
        wait_for_name_of_n1(page, "vault-a,")
    });
}

#[test]
fn the_link_to_a_changed_run_has_its_names() {
    in_each_browser(|page| {
        open(page, "names n1 \"etcd-0\"\nuntil c1 has a leader")?;
        wait_for_name_of_n1(page, "etcd-0,")?;
        page.find("#play")?.click()?;
        page.find("#offer-fault")?.click()?;
        let link = link(page)?;
        page.open("")?;
        wait_for_name_of_n1(page, "n1,")?;
        page.go_to(&link)?;
        wait_for_name_of_n1(page, "etcd-0,")
    });
}

#[test]
fn a_long_name_stays_on_the_screen_and_a_hebrew_one_in_its_place() {
    in_each_browser(|page| {
        page.resize(Size { name: "small phone", width: 320, height: 640 })?;
        let names = "names n1 \"אלף\", n2 \"בית\", n3 \"ip_10_0_143_217_eu_central_1_compute_int\"";
        open(page, &format!("{names}\nsay \"n1 → n2.\" then \"Stop n3\"\ncrash n3\nsay \"It is down.\""))?;
        page.wait_for_text("Stop ip_10")?;
        let [first, second, end_of_text]: [f64; 3] = page.script(
            "const names = [...document.querySelectorAll('#lesson-says .named')].map(name => name.getBoundingClientRect().left);
             const text = document.createRange();
             text.selectNodeContents(document.querySelector('#lesson-next'));
             return [...names, text.getBoundingClientRect().right];",
        )?;
        assert!(first < second, "the arrow points from n2 to n1");
        assert!(end_of_text <= 320.0, "{end_of_text}");
        Ok(())
    });
}
