//! Joins the logs of a real etcd into the file that **Try a sample log** loads. The tests of the log reader check these same logs.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

use flate2::read::GzDecoder;

use crate::failure::{OrFail, Outcome};
use crate::project;

pub(crate) const SOURCE: &str = "crates/analysis/trace/tests/real/logs/etcd-3";
const MEMBERS: [&str; 3] = ["m1", "m2", "m3"];

/// Adds the file to the page in this folder. Each log begins with its name on a line, and ends with a form feed.
pub(crate) fn add(folder: &Path) -> Outcome {
    let mut text = String::new();
    for member in MEMBERS {
        let packed = project::root().join(SOURCE).join(format!("{member}.log.gz"));
        let file = File::open(packed).or_fail("the sample log cannot be read")?;
        text += &format!("{member}.log\n");
        GzDecoder::new(file).read_to_string(&mut text).or_fail("the sample log cannot be unpacked")?;
        text.push('\u{c}');
    }
    fs::write(folder.join("sample-log.txt"), text).or_fail("the sample log cannot be written")
}
