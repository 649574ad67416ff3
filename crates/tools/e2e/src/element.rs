//! The elements of the page.

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use xtask::failure::{Failure, Outcome};

use crate::page::Page;
use crate::script::json_argument;

/// The middle of the visible part of an element, when it no longer moves. Scrolls to it if it is outside the
/// window or covered. Fails if it stays covered, because a user could not click it.
const POINT_TO_CLICK: &str = "
    const middle = (from, to, size) => Math.floor((Math.max(from, 0) + Math.min(to, size)) / 2);
    const look = () => {
        const box = [...element.getClientRects()].find((box) => box.width > 0 && box.height > 0);
        if (!box) throw new Error('it is not visible');
        const point = [middle(box.left, box.right, innerWidth), middle(box.top, box.bottom, innerHeight)];
        const hit = document.elementFromPoint(...point);
        return { point, hit, isFree: element.contains(hit) };
    };
    if (!look().isFree) element.scrollIntoView({ behavior: 'instant', block: 'center', inline: 'center' });
    for (let before = look(); ; ) {
        await new Promise(requestAnimationFrame);
        const now = look();
        if (String(now.point) !== String(before.point)) before = now;
        else if (now.isFree) return now.point;
        else throw new Error(`it is covered by ${now.hit?.cloneNode().outerHTML}`);
    }";

/// An element of the page. If the page has replaced it since it was found, all its methods fail.
pub struct Element<'page> {
    page: &'page Page,
    id: String,
}

impl<'page> Element<'page> {
    pub(crate) fn new(page: &'page Page, id: impl Into<String>) -> Self {
        Self { page, id: id.into() }
    }

    /// The element as an argument for the browser.
    pub(crate) fn argument(&self) -> Value {
        json!({ "sharedId": self.id })
    }

    /// Clicks it, as a user can. Scrolls to it first. It must be visible and not covered.
    pub fn click(&self) -> Outcome {
        let [x, y] = self.script(POINT_TO_CLICK, &Value::Null)?;
        self.page.click_at(x, y)
    }

    pub fn double_click(&self) -> Outcome {
        let [x, y] = self.script(POINT_TO_CLICK, &Value::Null)?;
        self.page.double_click_at(x, y)
    }

    /// Focuses it, and types a text.
    pub fn type_text(&self, text: &str) -> Outcome {
        self.focus()?;
        self.page.press(&text.replace('\n', crate::key::ENTER))
    }

    /// Replaces the text of a field: selects the old text, and types the new one.
    pub fn fill(&self, text: &str) -> Outcome {
        self.script::<()>("element.focus(); element.select();", &Value::Null)?;
        self.type_text(text)
    }

    /// Chooses a file in a file field.
    pub fn choose_file(&self, file: &std::path::Path) -> Outcome {
        self.choose_files(&[file.to_owned()])
    }

    /// Chooses several files at once.
    pub fn choose_files(&self, files: &[std::path::PathBuf]) -> Outcome {
        self.page
            .command_here("input.setFiles", json!({ "element": self.argument(), "files": files }))
            .map(drop)
    }

    /// Chooses the option with this text, and sends the events of a real choice.
    pub fn choose(&self, option: &str) -> Outcome {
        let chosen: bool = self.script(
            "const option = [...element.options].find((option) => option.text.trim() === argument);
             if (!option) return false;
             element.value = option.value;
             for (const kind of ['input', 'change']) element.dispatchEvent(new Event(kind, { bubbles: true }));
             return true;",
            &json!(option),
        )?;
        if chosen { Ok(()) } else { Err(Failure::new(format!("the list has no option “{option}”"))) }
    }

    pub fn focus(&self) -> Outcome {
        self.script("element.focus();", &Value::Null)
    }

    /// Its visible text.
    pub fn text(&self) -> Outcome<String> {
        self.script("return (element.innerText ?? element.textContent).trim();", &Value::Null)
    }

    /// Its label for screen readers, or else its text.
    pub fn label(&self) -> Outcome<String> {
        self.script("return element.ariaLabel ?? element.textContent;", &Value::Null)
    }

    pub fn attribute(&self, name: &str) -> Outcome<Option<String>> {
        self.script("return element.getAttribute(argument);", &json!(name))
    }

    pub fn value(&self) -> Outcome<String> {
        self.script("return element.value;", &Value::Null)
    }

    pub fn is_enabled(&self) -> Outcome<bool> {
        self.script("return !element.matches(':disabled, [aria-disabled=true]');", &Value::Null)
    }

    pub fn is_shown(&self) -> Outcome<bool> {
        self.script("return element.checkVisibility({ visibilityProperty: true });", &Value::Null)
    }

    /// Its position and size in the window: left, top, width and height, in CSS pixels.
    pub fn place(&self) -> Outcome<[f64; 4]> {
        self.script(
            "const box = element.getBoundingClientRect(); return [box.left, box.top, box.width, box.height];",
            &Value::Null,
        )
    }

    /// The elements inside it that match a CSS selector. The list can be empty.
    pub fn all(&self, css: &str) -> Outcome<Vec<Element<'page>>> {
        self.page.locate(&json!({ "type": "css", "value": css }), Some(self))
    }

    /// Runs a script with the variables `element` and `argument`.
    pub fn script<T: DeserializeOwned>(&self, script: &str, argument: &Value) -> Outcome<T> {
        let script = format!("argument = JSON.parse(argument); {script}");
        self.page.call(&script, "element, argument", &[self.argument(), json_argument(argument)])
    }
}
