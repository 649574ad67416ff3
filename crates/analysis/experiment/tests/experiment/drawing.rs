//! Where the dots and marks of a row are.

use recraft_experiment::drawing::{ChartMark, Frame, Position, Strip};
use recraft_experiment::{Chart, Dot, Results, Value};

use crate::experiments::read;

#[test]
fn equal_values_form_a_stack_and_a_run_without_a_value_is_beside_the_axis() {
    let design = read("recraft scenario 1\nseeds 4\nnodes 3\nmeasure longest gap within 1s\n").design();
    let mut results = Results::new(&design);
    for (nth, value) in (0..).zip([Value::Never, Value::Is(4_000), Value::Is(1_000), Value::Is(1_000)]) {
        results.add(Dot { nth, values: vec![value; 6], is_violated: nth == 0, ..Dot::default() });
    }
    let chart = Chart::of(&design, &results, design.quantity);
    let frame = Frame { left: 100.0, right: 500.0, bottom: 50.0, top: 0.0, steps: 100, crosses_max: 5 };
    let strip = Strip::of(&chart, &chart.rows[0], frame);
    assert_eq!(strip.dots_path(), "M200.0 50.0v.01M200.0 46.0v.01M500.0 50.0v.01");
    assert_eq!([strip.dot(1), strip.dot(3)], [Some((200.0, 46.0)), None]);
    assert_eq!(strip.marks, [ChartMark::Cross(Position::Never), ChartMark::Median(Position::OnAxis(0.25))]);
}
