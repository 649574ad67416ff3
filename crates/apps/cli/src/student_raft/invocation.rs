//! The command after `--`, read as a shell would read it.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::process::Command;

#[derive(Clone, Debug)]
pub(super) struct Invocation {
    /// The assignments before the program, such as `VERBOSE=1`.
    variables: Vec<(String, String)>,
    program: OsString,
    arguments: Vec<OsString>,
}

impl Invocation {
    pub(super) fn read(mut words: &[OsString]) -> Result<Self, String> {
        let mut variables = Vec::new();
        while let [word, rest @ ..] = words {
            // In most shells, `time` is no program. And `env` would replace the options that the tap gives to Go.
            let has_options = rest.first().is_some_and(|next| next.to_string_lossy().starts_with('-'));
            let is_prefix = (word == "time" || is_program(word, "env")) && !has_options;
            if let Some(variable) = assignment(word) {
                variables.push(variable);
            } else if !is_prefix {
                return Ok(Self { variables, program: word.clone(), arguments: rest.to_vec() });
            }
            words = rest;
        }
        Err("the command has no program. Add one, such as `go test` or `python3 raft.py`".into())
    }

    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.args(&self.arguments).envs(self.variables.iter().cloned());
        command
    }

    /// The value that the program would get.
    pub(super) fn variable(&self, name: &str) -> Option<String> {
        match self.variables.iter().rfind(|(other, _)| other == name) {
            Some((_, value)) => Some(value.clone()),
            None => env::var(name).ok(),
        }
    }

    fn words(&self) -> Vec<String> {
        let words = std::iter::once(&self.program).chain(&self.arguments);
        words.map(|word| word.to_string_lossy().into_owned()).collect()
    }

    /// The words after `go test`. Another program can stand before it, such as `timeout 60`.
    pub(super) fn go_test_arguments(&self) -> Option<Vec<String>> {
        let words = self.words();
        let go = words.iter().position(|word| is_program(word.as_ref(), "go"))?;
        match &words[go + 1..] {
            [test, rest @ ..] if test == "test" => Some(rest.to_vec()),
            [option, folder, test, rest @ ..] if is_change_of_folder(option) && test == "test" => {
                Some([std::slice::from_ref(folder), rest].concat())
            }
            [setting, test, rest @ ..] if test == "test" => match setting.split_once('=') {
                Some((option, folder)) if is_change_of_folder(option) => {
                    Some([&[folder.to_owned()], rest].concat())
                }
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether it runs `go test`, also in the text for a shell: `sh -c "go test | tee out"`.
    pub(super) fn runs_go_test(&self) -> bool {
        let has_go_test = |text: &String| {
            let words: Vec<&str> = text.split_whitespace().collect();
            words.windows(2).any(|pair| pair == ["go", "test"])
        };
        self.go_test_arguments().is_some() || self.words().iter().any(has_go_test)
    }

    pub(super) fn runs_make(&self) -> bool {
        self.words().iter().any(|word| word == "make") || is_program(&self.program, "make")
    }

    /// `make` prints each command before it runs it, but a node may print only messages.
    pub(super) fn with_silent_make(&self) -> Self {
        let mut silent = self.clone();
        if is_program(&self.program, "make") {
            silent.arguments.insert(0, "-s".into());
        } else if let Some(make) = self.arguments.iter().position(|word| word == "make") {
            silent.arguments.insert(make + 1, "-s".into());
        }
        silent
    }
}

fn is_program(word: &OsStr, program: &str) -> bool {
    let name = Path::new(word).file_name().unwrap_or_default().to_string_lossy();
    name.strip_suffix(".exe").unwrap_or(&name) == program
}

fn is_change_of_folder(option_of_go: &str) -> bool {
    matches!(option_of_go, "-C" | "--C")
}

fn assignment(word: &OsStr) -> Option<(String, String)> {
    let (name, value) = word.to_str()?.split_once('=')?;
    let is_name = name.starts_with(|c: char| !c.is_ascii_digit())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if is_name { Some((name.to_owned(), value.to_owned())) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Invocation, String> {
        Invocation::read(&line.split(',').map(OsString::from).collect::<Vec<_>>())
    }

    #[test]
    fn words_before_go_test_do_not_hide_it() {
        for line in ["X=1,go,test", "env,X=1,go,test", "time,X=1,go,test", "X=2,/usr/bin/env,X=1,go,test"] {
            let invocation = read(line).unwrap();
            assert_eq!(invocation.words(), ["go", "test"], "{line}");
            assert_eq!(invocation.variable("X").as_deref(), Some("1"), "{line}");
        }
        for line in [
            "timeout,60,go,test",
            "time,-p,go,test",
            "go,-C,raft,test",
            "go,-C=raft,test",
            "go,--C,raft,test",
            "sh,-c,go test | tee out",
        ] {
            assert!(read(line).unwrap().runs_go_test(), "{line}");
        }
    }

    #[test]
    fn a_node_is_not_taken_for_go_test() {
        for line in ["go,run,.,test", "python3,go.py,test", "./a=b", "cargo,test"] {
            assert!(!read(line).unwrap().runs_go_test(), "{line}");
        }
        assert!(read("X=1").is_err());
    }
}
