//! Suggests the right line to authors who write Raft commands as other tools write them.
//!
//! An error suggests only lines that can be read.

/// What an author may write, and the right form. `$a` stands for one word, `*a` for one or more.
const FORMS: &[(&str, &str)] = &[
    // Settings.
    ("check-quorum", "check quorum"),
    ("checkquorum", "check quorum"),
    ("prevote", "pre-vote"),
    ("pre vote", "pre-vote"),
    ("leadership transfer", "transfer"),
    ("read-index", "by read index"),
    ("readindex", "by read index"),
    ("read index", "by read index"),
    ("enable *a", "set *a on"),
    ("disable *a", "set *a off"),
    // Conditions.
    ("assert", "expect"),
    ("check", "expect"),
    ("verify", "expect"),
    ("is the leader of $a", "leads"),
    ("is leader of $a", "leads"),
    ("is the leader", "leads"),
    ("is a leader", "leads"),
    ("is leader", "leads"),
    ("becomes leader", "leads"),
    ("wins", "leads"),
    ("the leader of $a is $b", "$b leads"),
    ("is a follower", "follows"),
    ("is follower", "follows"),
    ("is candidate", "is a candidate"),
    ("is learner", "is a learner"),
    ("is running", "is up"),
    ("is alive", "is up"),
    ("is crashed", "is down"),
    ("is stopped", "is down"),
    ("is in term", "term"),
    ("has term", "term"),
    ("is in epoch", "epoch"),
    ("commits", "committed"),
    ("commit index", "committed"),
    ("commitindex", "committed"),
    ("$a has a new leader", "$a has a leader other than n1"),
    ("$a has another leader", "$a has a leader other than n1"),
    ("until a leader", "until c1 has a leader"),
    ("until there is a leader", "until c1 has a leader"),
    ("wait for a leader", "until c1 has a leader"),
    ("no violations", "no violation"),
    ("$a = $b", "key $a = $b in c1"),
    // Nodes.
    ("kill", "crash"),
    ("stop", "crash"),
    ("start", "restart"),
    ("reboot", "restart"),
    ("recover", "restart"),
    ("freeze", "pause"),
    ("suspend", "pause"),
    ("unpause", "resume"),
    ("continue", "resume"),
    ("timeout $a", "$a times out"),
    ("time out $a", "$a times out"),
    ("elect $a", "$a times out"),
    ("starts an election", "times out"),
    ("starts election", "times out"),
    ("wipe $a", "$a loses its disk"),
    ("loses $a entries", "loses its last $a entries"),
    ("snapshot $a", "compact $a"),
    // Network.
    ("isolate", "partition"),
    ("disconnect $a from $b", "cut $a <-> $b"),
    ("disconnect", "partition"),
    ("cut $a $b", "cut $a <-> $b"),
    ("cut $a from $b", "cut $a <-> $b"),
    ("connect $a $b", "restore $a <-> $b"),
    ("heal *a", "heal"),
    ("all messages", "everything"),
    ("all", "everything"),
    ("appendentries", "append"),
    ("append-entries", "append"),
    ("heartbeat", "append"),
    ("requestvote", "request-vote"),
    ("vote-request", "request-vote"),
    ("installsnapshot", "install-snapshot"),
    ("snapshot", "install-snapshot"),
    ("snapshots", "install-snapshot"),
    ("vote", "vote-granted"),
    ("votes", "vote-granted"),
    // Members.
    ("remove *a from $c , add *b", "change members of $c : add *b , remove *a"),
    ("remove *a from $c and add *b", "change members of $c : add *b , remove *a"),
    ("add *b to $c , remove *a", "change members of $c : add *b , remove *a"),
    ("add *b to $c and remove *a", "change members of $c : add *b , remove *a"),
    ("replace $a with $b in $c", "change members of $c : add $b , remove $a"),
    ("replace $a by $b in $c", "change members of $c : add $b , remove $a"),
    ("add *a to $c as learner", "add learner *a to $c"),
    ("add *a to $c as a learner", "add learner *a to $c"),
    ("add *a as learner to $c", "add learner *a to $c"),
    ("make $a a learner of $c", "demote $a in $c"),
    ("add node", "add"),
    ("add member", "add"),
    ("remove node", "remove"),
    ("remove member", "remove"),
    ("add *a", "add *a to c1"),
    ("remove *a", "remove *a from c1"),
    ("promote $a", "promote $a in c1"),
    ("demote $a", "demote $a in c1"),
    ("transfer leadership to $a", "transfer leadership of c1 to $a"),
    ("transfer leader to $a", "transfer leadership of c1 to $a"),
    ("transfer to $a", "transfer leadership of c1 to $a"),
    ("force new cluster", "force members"),
    ("force-new-cluster", "force members"),
    ("force members *a", "force members of c1 to *a"),
    ("recover $a with *b", "force members of $a to *b"),
    // Clients and time.
    ("$k writes", "$k puts"),
    ("$k reads $a", "$k gets $a"),
    ("put", "k1 puts"),
    ("write", "k1 puts"),
    ("set $a = $b", "k1 puts $a = $b"),
    ("get", "k1 gets"),
    ("read", "k1 gets"),
    ("puts $a $b", "puts $a = $b"),
    ("sleep", "wait"),
    ("wait for $a", "wait $a"),
    ("wait until", "until"),
    ("$a nodes", "nodes $a"),
];

/// At most this many forms are corrected in one line.
const STEPS_MAX: usize = 2;
/// Longer lines are not corrected, in bytes.
const LINE_MAX: usize = 200;

/// The corrected line, if an unreadable line contains a known form of other tools.
pub(crate) fn meant(line: &str, can_be_read: impl Fn(&str) -> bool) -> Option<String> {
    if line.len() > LINE_MAX {
        return None;
    }
    let written = words(line);
    let mut lines = Vec::new();
    let lower: Vec<String> = written
        .iter()
        .map(|word| if word.starts_with('"') { word.clone() } else { word.to_ascii_lowercase() })
        .collect();
    lines.push(lower);
    for _ in 0..=STEPS_MAX {
        let read =
            lines.iter().map(|words| text(words)).find(|text| text != line.trim() && can_be_read(text));
        if read.is_some() {
            return read;
        }
        lines = lines.iter().flat_map(|words| rewritten(words)).collect();
    }
    None
}

/// The words and symbols of a line. A quoted text is one word.
fn words(line: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut quoted = false;
    let mut open = false;
    for c in line.chars() {
        let is_part = quoted || c == '"' || !(c.is_whitespace() || matches!(c, ',' | ':' | '=' | '|' | '#'));
        if open
            && is_part
            && let Some(word) = words.last_mut()
        {
            word.push(c);
        } else if c == '#' {
            break;
        } else if !c.is_whitespace() {
            words.push(c.into());
        }
        open = is_part;
        quoted ^= c == '"';
    }
    words
}

fn text(words: &[String]) -> String {
    words.join(" ").replace(" ,", ",").replace(" :", ":")
}

/// The line with one form replaced. There is one result for each form that fits.
fn rewritten(line: &[String]) -> Vec<Vec<String>> {
    let mut lines = Vec::new();
    for (form, meant) in FORMS {
        let form: Vec<&str> = form.split(' ').collect();
        for from in 0..line.len() {
            let mut found = Vec::new();
            if let Some(len) = matched(&form, &line[from..], &mut found) {
                let mut new = line[..from].to_vec();
                for word in meant.split(' ') {
                    match found.iter().find(|(name, _)| *name == word) {
                        Some((_, words)) => new.extend_from_slice(words),
                        None => new.push(word.to_owned()),
                    }
                }
                new.extend_from_slice(&line[from + len..]);
                lines.push(new);
            }
        }
    }
    lines
}

/// How many of these words the form matches, and which words its placeholders stand for.
fn matched<'a>(form: &[&'a str], words: &[String], found: &mut Vec<(&'a str, Vec<String>)>) -> Option<usize> {
    let Some((first, rest)) = form.split_first() else { return Some(0) };
    let longest = match first.chars().next() {
        Some('*') => words.len(),
        _ => words.len().min(1),
    };
    let is_placeholder = first.starts_with(['$', '*']) && first.len() > 1;
    // A placeholder for several words takes as many words as possible.
    for len in (1..=longest).rev() {
        if !is_placeholder && words[0] != *first {
            return None;
        }
        let before = found.len();
        if is_placeholder {
            found.push((first, words[..len].to_vec()));
        }
        if let Some(more) = matched(rest, &words[len..], found) {
            return Some(len + more);
        }
        found.truncate(before);
    }
    None
}
