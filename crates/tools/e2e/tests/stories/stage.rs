//! Pointer actions on the stage: zooming, cutting the network, and holding messages. Items on a canvas have
//! no elements. So the tests click points of the window, and check the result in the page.

use recraft_e2e::{Failure, Outcome, Page, Size, in_each_browser, key};

/// A point of the window.
type At = (f64, f64);

/// The position and size of the stage in the window: left, top, width, height.
fn stage(page: &Page) -> Outcome<[f64; 4]> {
    page.script(
        "const box = document.querySelector('#stage canvas').getBoundingClientRect();
         return [box.left, box.top, box.width, box.height];",
    )
}

/// Whether an element exists and is enabled.
fn usable(page: &Page, css: &str) -> Outcome<bool> {
    page.script(&format!("const it = document.querySelector('{css}'); return !!it && !it.disabled;"))
}

fn wait_until(page: &Page, css: &str, is_usable: bool) -> Outcome {
    let what = if is_usable { "to be usable" } else { "not to be usable" };
    page.wait_until(&format!("{css} {what}"), || Ok(usable(page, css)? == is_usable))
}

fn zoom_the_stage(page: &Page) -> Outcome {
    wait_until(page, "#fit-all", false)?;
    page.find("#zoom-in")?.click()?;
    wait_until(page, "#fit-all", true)?;
    page.find("#stage .view")?.focus()?;
    page.press("0")?;
    wait_until(page, "#fit-all", false)?;
    page.press("+")?;
    page.press(key::LEFT)?;
    wait_until(page, "#fit-all", true)?;
    page.press("-")?;
    wait_until(page, "#fit-all", false)?;
    page.script::<()>(
        "document.querySelector('#stage canvas').dispatchEvent(
            new WheelEvent('wheel', { deltaY: -300, clientX: 400, clientY: 300, bubbles: true, cancelable: true }));",
    )?;
    wait_until(page, "#fit-all", true)?;
    page.find("#fit-all")?.click()?;
    wait_until(page, "#fit-all", false)
}

/// Finds the top one of five nodes, which is n3. Clicks down the middle of the stage until it is selected.
fn find_n3(page: &Page) -> Outcome<At> {
    let [left, top, width, height] = stage(page)?;
    let x = left + width / 2.0;
    let mut y = top + height * 0.12;
    while y < top + height * 0.6 {
        page.click_at(x, y)?;
        if !page.all("[data-inspecting='n3']")?.is_empty() {
            // The first hit is at the edge of the node, so its centre is lower.
            return Ok((x, y + 18.0));
        }
        y += 14.0;
    }
    Err(Failure::new("n3 is not at the top of the stage"))
}

fn cut_the_network(page: &Page) -> Outcome {
    let [left, top, width, height] = stage(page)?;
    page.find("#scissors")?.click()?;
    page.find("#scissors[aria-pressed='true']")?;
    let x = left + width * 0.42;
    page.drag((x, top + height - 12.0), (x, top + height - 70.0))?;
    page.wait_for_event("Command: partition the network into")?;
    // The scissors cut only once.
    page.find("#scissors[aria-pressed='false']")?;
    page.find("#offer-cut")?.click()?;
    page.wait_for_event("Command: heal the network")?;

    let n3 = find_n3(page)?;
    // A point beside the cluster, away from all other nodes.
    page.drag(n3, (left + width * 0.08, top + height * 0.2))?;
    page.by_role("button", "Reconnect")?;
    page.find("#offer-cut")?.click()?;
    page.by_role("button", "Cut off")?;

    page.unfold("more-acts")?;
    page.by_role("button", "Cut n3 → n1")?.click()?;
    page.by_role("button", "Restore n3 → n1")?;
    page.by_role("button", "Cut n1 → n3").map(drop)
}

/// Steps until a message is in flight that is not in the list `except`, and selects it with the keyboard.
/// Returns its name.
fn select_a_message(page: &Page, except: &[&str]) -> Outcome<String> {
    let name = page.message_on_its_way(except)?;
    page.find(&format!("#outline-{name}"))?.focus()?;
    page.press(key::ENTER)?;
    // The outline covers the stage while it has the keyboard focus.
    page.find("#stage .view")?.focus()?;
    Ok(name)
}

/// The point of the selected message: the middle of the orange ring around it, in the light theme.
pub(crate) fn selected_message_point(page: &Page) -> Outcome<At> {
    page.wait_for_rest()?;
    page.wait_for("the ring of the selected message", || {
        page.script(
            "const canvas = document.querySelector('#stage canvas');
             const { left, top, width } = canvas.getBoundingClientRect();
             const scale = canvas.width / width;
             const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
             const isOrange = (x, y) => {
                 const at = 4 * (Math.round(y * scale) * canvas.width + Math.round(x * scale));
                 return data[at] > 190 && data[at + 1] > 90 && data[at + 1] < 150 && data[at + 2] < 70;
             };
             const angles = Array.from({ length: 12 }, (_, nth) => (nth * Math.PI) / 6);
             for (let y = 0; y < canvas.height / scale; y += 1) {
                 for (let x = 0; x < width; x += 1) {
                     for (let radius = 10; radius <= 24; radius += 1) {
                         const isOnRing = (angle) => isOrange(x + radius * Math.cos(angle), y + radius * Math.sin(angle));
                         if (isOrange(x + radius, y) && angles.every(isOnRing)) return [left + x, top + y];
                     }
                 }
             }
             return null;",
        )
    })
}

fn use_message_tools(page: &Page) -> Outcome {
    let name = select_a_message(page, &[])?;
    let tools = format!("[role=toolbar][aria-label='Message {name}']");
    page.find(".card.message")?;
    assert!(page.all(&tools)?.is_empty(), "the card has the same buttons");
    // The presenter view has no card.
    page.press("p")?;
    page.find(&tools)?;
    page.click_beside_message("#tool-hold[aria-label=Hold]")?;
    page.click_beside_message("#tool-hold[aria-label=Release]")?;
    page.click_beside_message("#tool-delay")?;
    page.click_beside_message("#tool-duplicate")?;
    page.expect_accessible("a message and its buttons")?;
    page.click_beside_message("#tool-arrive")?;
    wait_until(page, ".message-tools", false)?;

    // A dropped message stays visible for a moment, but its buttons disappear.
    let lost = select_a_message(page, &[&name])?;
    page.click_beside_message("#tool-drop")?;
    wait_until(page, ".message-tools", false)?;
    page.press("p")?;
    page.wait_for_event(&format!("Command: delay message {name} by 50 ms"))?;
    page.wait_for_event(&format!("Command: duplicate message {name}"))?;
    page.wait_for_event(&format!("Command: drop message {lost}"))?;
    drag_a_message_off_its_path(page, &lost)
}

fn drag_a_message_off_its_path(page: &Page, except: &str) -> Outcome {
    let name = select_a_message(page, &[except])?;
    let at = selected_message_point(page)?;
    page.press(key::ESCAPE)?;
    wait_until(page, ".card.message", false)?;
    page.click_at(at.0, at.1)?;
    page.find(&format!(".card[data-message={name}]"))?;
    page.drag(at, (at.0 - 90.0, at.1 + 130.0))?;
    page.wait_for_event(&format!("Command: drop message {name}"))
}

#[test]
fn the_stage_can_be_zoomed_and_the_network_cut() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        zoom_the_stage(page)?;
        cut_the_network(page)
    });
}

#[test]
fn messages_can_be_held_and_dropped_on_the_stage() {
    in_each_browser(|page| {
        page.open("preset=three&seed=3&speed=1/200")?;
        use_message_tools(page)
    });
}

/// The size of the free corner at the lower right: beside the picture on a wide stage, and below it on other
/// stages.
const LEFT_FREE: [(f64, f64); 2] = [(46.0, 166.0), (106.0, 46.0)];

#[test]
fn the_stage_tools_do_not_cover_the_picture() {
    in_each_browser(|page| {
        let on_its_side = Size { name: "phone on its side", width: 844, height: 390 };
        for size in [Size::DESKTOP, Size::TABLET, on_its_side, Size::PHONE] {
            page.resize(size)?;
            page.open("preset=five&seed=7")?;
            let [left, top, width, height] = stage(page)?;
            if width < 500.0 {
                assert!(
                    !page.find(".view-tools")?.is_shown()?,
                    "the column leaves no room on a {}",
                    size.name
                );
                continue;
            }
            let (across, down) = LEFT_FREE[usize::from(width <= 1.15 * height)];
            let tools: [f64; 4] = page.script(
                "const { left, top, right, bottom } = document.querySelector('.view-tools').getBoundingClientRect(); return [left, top, right, bottom];",
            )?;
            let free = [left + width - across, top + height - down, left + width, top + height];
            let within =
                tools[0] >= free[0] && tools[1] >= free[1] && tools[2] <= free[2] && tools[3] <= free[3];
            assert!(within, "on a {}: {tools:?} and {free:?}", size.name);
        }
        Ok(())
    });
}

#[test]
fn an_embedded_lab_fills_the_width_of_its_frame() {
    in_each_browser(|page| {
        for (width, height) in [(390, 380), (700, 420), (844, 390), (700, 640)] {
            page.resize(Size { name: "a frame", width, height })?;
            page.go_to(&format!("{}embed.html?preset=five&seed=7&play=1", page.url()))?;
            page.wait_until("the stage", || Ok(!page.all(".embedded #stage canvas")?.is_empty()))?;
            let [left, _, across, _] = stage(page)?;
            assert_eq!((left, across), (0.0, f64::from(width)), "in a frame of {width} by {height}");
        }
        Ok(())
    });
}
