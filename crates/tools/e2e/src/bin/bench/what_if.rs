//! Measures an experiment of 600 runs in the page: the time until its first dots, and until its verdict.

use recraft_e2e::{Outcome, Page};

use crate::table::{Goal, Row, Table};

const EXPERIMENT: &str = include_str!("../../../../bench/what-if.scenario");
const ROUNDS: usize = 3;

/// Starts the experiment, and notes both times. The previous experiment is still on screen at first, so this one is
/// recognised by the name of its last row.
const START: &str = "
    const isShown = () => document.querySelector('.what-if').textContent.includes('any two nodes');
    if (isShown()) throw new Error('The previous experiment has a row with the same name.');
    const begin = performance.now();
    const times = (window.whatIfTimes = []);
    const look = () => {
      const progress = document.querySelector('.what-if progress');
      const done = isShown() ? progress?.value ?? 0 : 0;
      if (times.length === 0 && done > 0) times.push(performance.now() - begin);
      if (done === progress?.max) times.push(performance.now() - begin);
      else requestAnimationFrame(look);
    };
    document.getElementById('what-if-apply').click();
    look();";

pub fn measure(page: &Page, table: &mut Table) -> Outcome {
    let (mut first, mut last) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        page.open("preset=three&seed=1")?;
        page.open_tool("What if?")?;
        page.find("#what-if-verdict")?;
        page.find("#what-if-edit")?.click()?;
        let text = serde_json::Value::from(EXPERIMENT);
        page.find("#what-if-text")?;
        page.script::<()>(&format!("document.getElementById('what-if-text').value = {text};{START}"))?;
        let times = page.wait_for("all runs", || {
            let times: Vec<f64> = page.script("return window.whatIfTimes;")?;
            Ok((times.len() == 2).then_some(times))
        })?;
        first.push(times[0]);
        last.push(times[1]);
    }
    table.add(Row::of("an experiment of 600 runs: the first dots", &first, "ms", Goal::Under(1_000.0)));
    table.add(Row::of("an experiment of 600 runs: all dots", &last, "ms", Goal::Under(10_000.0)));
    Ok(())
}
