//! The legend in the book: every symbol of the stage with its meaning.

use recraft_explain::words::legend::legend;
use recraft_i18n::xml::escape;
use recraft_scene::palette::Theme;
use recraft_scene::svg::legend_mark;

/// The colour of the symbols, and the side length of each picture.
const HUE: u16 = 250;
const SIDE: f32 = 44.0;

/// The table has no empty lines, because these would end the HTML.
pub(crate) fn table() -> String {
    let rows: String = legend()
        .iter()
        .map(|item| {
            let sign = legend_mark(item.mark, HUE, Theme::Light, SIDE);
            format!(
                "<tr><td aria-hidden=\"true\"><span class=\"sign\">{sign}</span></td><th scope=\"row\">{}</th><td>{}</td></tr>\n",
                escape(item.title),
                escape(item.meaning)
            )
        })
        .collect();
    format!("<table class=\"signs\"><tbody>\n{rows}</tbody></table>")
}
