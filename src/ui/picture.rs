//! A scene as an image in the page.

use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;

use super::element::{Element, el};

/// As an image, the picture cannot bring anything but pixels into the page. `words` are for screen readers.
pub fn picture(scene: &Scene, words: String) -> Element {
    let address = format!("data:image/svg+xml,{}", svg(scene).replace('%', "%25").replace('#', "%23"));
    el("img").attr("src", address).attr("alt", words)
}
