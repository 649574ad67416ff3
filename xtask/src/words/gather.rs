//! Collects the texts in the sources: the arguments of `t!` and `tn!` in Rust, and of `t(…)` in the scripts
//! of the page.

use std::fs;
use std::iter;
use std::path::{Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use recraft_translations::po::{BRACES, Message};
use syn::LitStr;

use crate::failure::{Failure, OrFail, Outcome};
use crate::{page_sources, project};

/// The folders with texts of the page, in the order in which a translator reads them.
fn folders() -> Outcome<Vec<PathBuf>> {
    let root = project::root();
    // This crate contains only examples of texts.
    let crates = page_sources::crates()?.into_iter().filter(|folder| !folder.ends_with("crates/engine/i18n"));
    let crates = crates.map(|folder| folder.join("src"));
    Ok(iter::once(root.join("src")).chain(crates).chain([root.join("assets")]).collect())
}

/// All messages in the order of the sources. A text that is used in several places appears only once.
pub fn gather() -> Outcome<Vec<Message>> {
    let mut found: Vec<Message> = Vec::new();
    for folder in folders()? {
        for file in project::files(&folder)? {
            let name = project::shown(&file);
            for message in of_file(&file).map_err(|failure| failure.at(&name))? {
                add(&mut found, message, &name)?;
            }
        }
    }
    Ok(found)
}

fn of_file(file: &Path) -> Outcome<Vec<Message>> {
    let text = || fs::read_to_string(file).or_fail("a source cannot be read");
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("rs") => of_rust(&text()?),
        Some("js") => Ok(of_script(&text()?)),
        _ => Ok(Vec::new()),
    }
}

fn add(found: &mut Vec<Message>, mut message: Message, place: &str) -> Outcome {
    let Some(known) = found.iter_mut().find(|known| known.name() == message.name()) else {
        message.places = vec![place.to_owned()];
        found.push(message);
        return Ok(());
    };
    if known.plural != message.plural || known.flags != message.flags {
        return Err(Failure::new(format!(
            "“{}” is said in two ways: counted and not, or with arguments and without",
            message.id
        ))
        .at(format!("{}, {place}", known.places.join(", ")))
        .advice("say one of them in other words, or with a context: t!(in \"…\": \"…\")"));
    }
    if known.places.last().is_none_or(|last| last != place) {
        known.places.push(place.to_owned());
    }
    Ok(())
}

fn of_rust(text: &str) -> Outcome<Vec<Message>> {
    let tokens: TokenStream = text.parse().or_fail("this is no Rust source")?;
    let mut found = Vec::new();
    walk(tokens, &mut found)?;
    Ok(found)
}

fn walk(tokens: TokenStream, found: &mut Vec<Message>) -> Outcome {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    for (at, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else { continue };
        if let [.., TokenTree::Ident(name), TokenTree::Punct(mark)] = &tokens[..at]
            && mark.as_char() == '!'
            && group.delimiter() == Delimiter::Parenthesis
        {
            let inside: Vec<TokenTree> = group.stream().into_iter().collect();
            if name == "t" {
                found.push(said(&inside)?);
            } else if name == "tn" {
                found.push(counted(&inside)?);
            }
        }
        walk(group.stream(), found)?;
    }
    Ok(())
}

/// The message in the arguments of `t!`.
fn said(inside: &[TokenTree]) -> Outcome<Message> {
    let mut message = Message::default();
    let rest = match inside {
        [TokenTree::Ident(word), context, TokenTree::Punct(_), rest @ ..] if word == "in" => {
            message.context = Some(literal(context)?);
            rest
        }
        rest => rest,
    };
    let [text, arguments @ ..] = rest else { return Err(no_text()) };
    message.id = literal(text)?;
    // A call on several lines can have a comma after its text.
    if arguments.len() > 1 {
        message.flags.push(BRACES.to_owned());
    }
    Ok(message)
}

/// The message in the arguments of `tn!`: a number, two texts, and optional arguments.
fn counted(inside: &[TokenTree]) -> Outcome<Message> {
    let parts: Vec<&[TokenTree]> =
        inside.split(|token| matches!(token, TokenTree::Punct(mark) if mark.as_char() == ',')).collect();
    let [_, [one], [many], ..] = parts[..] else { return Err(no_text()) };
    Ok(Message {
        id: literal(one)?,
        plural: Some(literal(many)?),
        flags: vec![BRACES.to_owned()],
        ..Message::default()
    })
}

fn literal(token: &TokenTree) -> Outcome<String> {
    let literal: LitStr = syn::parse2(token.clone().into()).map_err(|_| no_text())?;
    Ok(literal.value())
}

fn no_text() -> Failure {
    Failure::new("t! and tn! take texts as literals").advice("see the documentation of recraft-i18n")
}

/// The messages in a script: the string literals in `t("…")`.
fn of_script(text: &str) -> Vec<Message> {
    let mut found = Vec::new();
    for (at, _) in text.match_indices("t(\"") {
        let is_longer =
            text[..at].ends_with(|letter: char| letter.is_alphanumeric() || letter == '_' || letter == '.');
        if is_longer {
            continue;
        }
        let Some((id, after)) = text[at + 3..].split_once('"') else { continue };
        let flags = if after.starts_with(',') { vec![BRACES.to_owned()] } else { Vec::new() };
        found.push(Message { id: id.to_owned(), flags, ..Message::default() });
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_are_found_everywhere_in_rust_sources() {
        let source = "fn f() -> Html { html! { <p title={t!(\"A “title”\")}>{ format!(\"{}\", t!(\n\"{n} is \\\nlong\", n = 3 + g(1, 2),)) }</p> } }\n\
                      // t!(\"a comment\")\nconst S: &str = \"t!(\\\"a string\\\")\"; fn g() { tn!(f(1, 2), \"one\", \"{count} of {x}\", x); t!(in \"verb\": \"Split\"); not!(\"it\") }";
        let found = of_rust(source).unwrap();
        let texts: Vec<&str> = found.iter().map(|message| message.id.as_str()).collect();
        assert_eq!(texts, ["A “title”", "{n} is long", "one", "Split"]);
        assert_eq!(found[2].plural.as_deref(), Some("{count} of {x}"));
        assert_eq!(found[3].context.as_deref(), Some("verb"));
        assert_eq!(found.iter().map(|message| message.flags.len()).collect::<Vec<_>>(), [0, 1, 1, 0]);
        assert!(of_rust("fn f() { t!(name) }").is_err() && of_rust("fn f() { tn!(1, \"one\") }").is_err());
    }

    #[test]
    fn messages_are_found_in_scripts() {
        let found = of_script(
            "a(t(\"Loading…\")); at(\"nothing\"); x.t(\"nor this\"); t(\"Failed: {error}\", { error });",
        );
        assert_eq!(
            found.iter().map(|message| message.id.as_str()).collect::<Vec<_>>(),
            ["Loading…", "Failed: {error}"]
        );
        assert_eq!((found[0].flags.len(), found[1].flags.len()), (0, 1));
    }

    #[test]
    fn equal_texts_become_one_message() {
        let mut found = Vec::new();
        let message = |plural: Option<&str>| Message {
            id: "a".to_owned(),
            plural: plural.map(str::to_owned),
            ..Message::default()
        };
        add(&mut found, message(None), "a.rs").unwrap();
        add(&mut found, message(None), "a.rs").unwrap();
        add(&mut found, message(None), "b.rs").unwrap();
        assert_eq!((found.len(), found[0].places.len()), (1, 2));
        assert!(add(&mut found, message(Some("as")), "c.rs").is_err());
    }
}
