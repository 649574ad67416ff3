//! An exam to print, as `recraft exam` makes it. Its key has no links.

use recraft_grading::exam::{Addresses, Exam, THEME};
use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;

pub(crate) fn page(exam: &Exam) -> Result<String, String> {
    exam.page(Addresses { picture, link: &|_, _| None })
}

fn picture(mut scene: Scene, _title: &str) -> String {
    scene.theme = THEME;
    let encoded = [('%', "%25"), ('#', "%23"), ('"', "%22"), ('&', "%26"), ('\n', "%0A")];
    encoded.iter().fold(format!("data:image/svg+xml;charset=utf-8,{}", svg(&scene)), |text, (sign, code)| {
        text.replace(*sign, code)
    })
}
