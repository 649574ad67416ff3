//! The copy of `labrpc.go` with the tap in it. Go's option `-overlay` compiles it in place of the student's file.

const TAP: &str = include_str!("tap.go");
const METHOD: &str = "func (rn *Network) ";

/// Code that the tap needs, and that the file does not have.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct MissingCode(pub(super) String);

/// Every line keeps its number, so that the messages of Go point to the right line of the student's file.
///
/// The methods of the network get a prefix. The tap has methods with their old names, which record and then call them.
pub(super) fn with_tap(source: &str) -> Result<String, MissingCode> {
    // Courses before 2018 spell it with a capital letter.
    let process = if source.contains("ProcessReq(") { "ProcessReq" } else { "processReq" };
    let tap = TAP.replace("processReq", process);
    let (imports, body) =
        tap.split_once("import (").and_then(|(_, rest)| rest.split_once(')')).unwrap_or_default();
    let imports: Vec<&str> = imports.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let mut text = source.to_owned();
    // Courses give the package other names.
    let package = source
        .lines()
        .find(|line| line.starts_with("package "))
        .ok_or_else(|| MissingCode("package".into()))?;
    let package = package.split(['/', ';']).next().unwrap_or_default().trim_end();
    let mut insert = |place: &str, offset: usize, new: &str| {
        text.insert_str(find(&text, place)? + offset, new);
        Ok::<(), MissingCode>(())
    };
    for name in [process, "Connect", "Enable", "AddServer", "DeleteServer"] {
        insert(&format!("{METHOD}{name}("), METHOD.len(), "recraft")?;
    }
    for (place, new) in [
        // In a group of types, the word `type` does not stand before the name.
        ("Network struct {", " recraft recraftNetwork;"),
        ("reqMsg struct {", " recraft int;"),
        (package, &format!("; import ({})", imports.join("; "))),
    ] {
        insert(place, place.len(), new)?;
    }
    // The tap reads these fields. Without this check, Go would report an error in code that the student cannot see.
    for field in ["reliable", "svcMeth", "endname", "replyCh"] {
        find(&text, field)?;
    }
    let dispatch = find(&text, "server.dispatch(")?;
    let Some(argument) = text[dispatch..].find("req)") else {
        return Err(MissingCode("server.dispatch(req)".into()));
    };
    let end = dispatch + argument + "req)".len();
    text.insert_str(end, " })");
    text.insert_str(dispatch, "rn.recraftDispatch(req, server, func() replyMsg { return ");
    Ok(text + body)
}

/// The first place of some code. Comments and the ends of longer names do not count.
fn find(text: &str, code: &str) -> Result<usize, MissingCode> {
    let is_code = |at: &usize| {
        let before = text[..*at].rsplit('\n').next().unwrap_or_default();
        !before.contains("//") && !before.ends_with(char::is_alphanumeric)
    };
    text.match_indices(code).map(|(at, _)| at).find(is_code).ok_or_else(|| MissingCode(code.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = include_str!("../../../tests/programs/course/labrpc/labrpc.go");

    #[test]
    fn lines_keep_their_numbers() {
        let copy = with_tap(SOURCE).unwrap();
        let changed = SOURCE.lines().zip(copy.lines()).filter(|(old, new)| old != new);
        assert!(changed.clone().all(|(_, new)| new.contains("recraft")));
        assert_eq!(changed.count(), 9);
    }

    #[test]
    fn another_package_name_and_a_group_of_types_are_found() {
        let source = SOURCE
            .replace("package labrpc", "package rpc // of another course\ntype OtherNetwork struct {}")
            .replace("type reqMsg struct {", "type (\n\treqMsg struct {");
        let copy = with_tap(&source).unwrap();
        for part in
            ["package rpc; import (", "\treqMsg struct { recraft int;", "type Network struct { recraft "]
        {
            assert!(copy.contains(part), "{part}");
        }
    }

    #[test]
    fn a_missing_place_is_named() {
        let source =
            SOURCE.replace("func (rn *Network) DeleteServer(", "// func (rn *Network) DeleteServer(");
        assert_eq!(with_tap(&source), Err(MissingCode("func (rn *Network) DeleteServer(".into())));
    }
}
