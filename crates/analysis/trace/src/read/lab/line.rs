//! The parts of a line: the time, the server that wrote it, and what it says.

use crate::read::production::time;
use crate::read::tokens::{Token, begins, number_after, tokens};

/// The parts of a line.
pub(super) struct Parts<'a> {
    pub(super) time_us: Option<u64>,
    pub(super) has_topic: bool,
    /// The term in a column of its own: `000011 T0001 VOTE S0 …`
    pub(super) term_column: Option<i64>,
    pub(super) text: &'a str,
    pub(super) tokens: Vec<Token<'a>>,
    /// The server that wrote the line.
    pub(super) server: i64,
    /// The place of the token after it.
    pub(super) after: usize,
}

/// `None` if the line does not begin like the line of a server.
pub(super) fn parts(line: &str) -> Option<Parts<'_>> {
    let mut text = line;
    loop {
        if let Some((time, term_column, said)) = after_topic(text) {
            // After a date, such a line can also come from another program.
            let has_topic = text.len() == line.len();
            let text = said;
            let tokens = tokens(said);
            let (server, after) = servers(&tokens).next()?;
            return Some(Parts { time_us: Some(time), has_topic, term_column, text, tokens, server, after });
        }
        let Some((word, rest)) = text.split_once(' ') else { break };
        if !(word.len() > 2 && word.starts_with(|c: char| c.is_ascii_digit()) || word.contains(".go:")) {
            break;
        }
        text = rest.trim_start();
    }
    // A second date means that this is the host in the system log: `2026-12-20T07:00:38 node1 etcd[9]: 2026-…`
    if time::find(text).is_some() {
        return None;
    }
    let tokens = tokens(text);
    let bracket = usize::from(matches!(tokens.first(), Some(Token::Sign('[' | '{' | '('))));
    let (server, after) = match tokens[bracket..] {
        // The first part of a line from NATS is also a number in brackets.
        [Token::Number(server), Token::Sign(']'), Token::Sign('[') | Token::Word(_), ..]
            if bracket > 0 && !text.contains("] [") =>
        {
            (server, 2)
        }
        [Token::Word("raft" | "Raft" | "rf"), Token::Number(server), ..] if bracket > 0 => (server, 3),
        _ => servers(&tokens).next().filter(|(_, after)| *after == bracket + 2)?,
    };
    let time_us = time::find(&line[..line.len() - text.len()]);
    Some(Parts { time_us, has_topic: false, term_column: None, text, tokens, server, after })
}

/// The time, the term if it has a column, and the text. `None` if the word before the text does not look like a
/// topic.
fn after_topic(line: &str) -> Option<(u64, Option<i64>, &str)> {
    let (time, rest) = line.split_once(' ')?;
    let (mut topic, mut text) = rest.trim_start().split_once(' ')?;
    let term = topic.strip_prefix('T').filter(|term| term.len() >= 4).and_then(|term| term.parse().ok());
    if term.is_some() {
        (topic, text) = text.trim_start().split_once(' ')?;
    }
    let is_topic = topic.len() == 4 && topic.bytes().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit());
    if !is_topic || time.len() < 3 {
        return None;
    }
    let time = time.parse::<u64>().ok()?;
    Some((time.saturating_mul(100), term, text.trim_start()))
}

/// The time in a line that begins with a number and a topic.
pub(super) fn topic_time(line: &str) -> Option<u64> {
    Some(after_topic(line)?.0)
}

impl Parts<'_> {
    /// What the server says, without brackets such as `[Leader][term 3]` before it.
    pub(super) fn said(&self) -> &[Token<'_>] {
        let all = &self.tokens[self.after..];
        let mut rest = all;
        while let [Token::Sign(sign), after @ ..] = rest {
            let is_end = |token: &Token<'_>| matches!(token, Token::Sign(']' | ')'));
            let skipped = if matches!(sign, '[' | '(') { after.iter().position(is_end) } else { None };
            rest = &after[skipped.unwrap_or(0)..];
        }
        if rest.is_empty() { all } else { rest }
    }

    /// The term in the line. After an arrow, it is the new one: `For T1->T2`
    pub(super) fn term(&self) -> Option<i64> {
        let said = &self.tokens[self.after..];
        let is_term = |token: &Token<'_>| matches!(token, Token::Word(word) if ["t", "term"].iter().any(|name| name.eq_ignore_ascii_case(word)));
        let new = said.iter().enumerate().find_map(|(place, token)| match (token, &said[place + 1..]) {
            (Token::Right, [name, Token::Number(term), ..]) if is_term(name) => Some(*term),
            (Token::Right, [Token::Number(term), ..]) if place > 1 && is_term(&said[place - 2]) => {
                Some(*term)
            }
            _ => None,
        });
        new.or_else(|| number_after(said, &["t", "term"]))
    }

    /// Whether the line says what the other server did: `S2 voted for me`, `<- S2 granted vote`, `the leader is S2`.
    pub(super) fn is_by_peer(&self) -> bool {
        const DOES: [&str; 7] = ["vot", "grant", "giv", "request", "lead", "candidate", "election"];
        let said = self.said();
        let does = |token: &Token<'_>| matches!(token, Token::Word(word) if DOES.iter().any(|does| begins(word, does)));
        let Some(verb) = said.iter().position(does) else { return false };
        let is_link = |token: &&Token<'_>| matches!(token, Token::Sign(':' | '=') | Token::Word("is" | "to"));
        let after = said.iter().position(|token| *token == Token::Word("leader"));
        let after = after.map_or(&[][..], |leader| &said[leader + 1..]);
        let skipped = after.iter().take_while(is_link).count();
        if after.get(skipped..skipped + 2).is_some_and(is_server) {
            return true;
        }
        let words = said[..verb].iter().rev().take_while(|token| matches!(token, Token::Word(_))).count();
        match &said[..verb - words] {
            [Token::Number(_)] => true,
            [before @ .., name, number @ Token::Number(_)] if is_server(&[*name, *number]) => !matches!(
                before.last(),
                Some(Token::Right | Token::Word("from" | "of" | "to" | "by" | "with" | "for"))
            ),
            _ => false,
        }
    }

    /// The other server in the line. If this one is only a number, the other one is, too: `grant vote to 2`.
    pub(super) fn peer(&self) -> Option<i64> {
        let number = |pair: &[Token<'_>]| match pair {
            [Token::Word("to" | "from" | "for"), Token::Number(number)] if *number >= 0 => Some(*number),
            _ => None,
        };
        let is_number = matches!(self.tokens[self.after - 2], Token::Sign(_));
        let named = servers(&self.tokens).map(|(server, _)| server).find(|server| *server != self.server);
        let numbered = || self.said().windows(2).find_map(number).filter(|server| *server != self.server);
        named.or_else(|| if is_number { numbered() } else { None })
    }
}

/// Whether a pair of tokens is the name of a server.
fn is_server(pair: &[Token<'_>]) -> bool {
    servers(pair).next().is_some()
}

/// The servers that a line names, with the place of the token after each.
fn servers(tokens: &[Token<'_>]) -> impl Iterator<Item = (i64, usize)> {
    let is_name =
        |word: &str| ["s", "server", "node", "peer"].iter().any(|name| name.eq_ignore_ascii_case(word));
    tokens.windows(2).zip(2..).filter_map(move |(pair, after)| match pair {
        [Token::Word(word), Token::Number(number)] if *number >= 0 && is_name(word) => Some((*number, after)),
        _ => None,
    })
}
