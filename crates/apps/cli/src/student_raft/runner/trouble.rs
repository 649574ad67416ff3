//! What a program can do wrong, apart from the rules of Raft.

use std::fmt;
use std::process::ExitStatus;
use std::time::Duration;

use serde_json::Value;

use crate::student_raft::report::printable;

use super::process::LINE_MAX;

/// Why a node cannot go on. Its text continues a sentence that begins with the name of the node.
pub(super) enum Trouble {
    /// It has written nothing in this time.
    Silent(Duration),
    Exited(ExitStatus),
    /// It still runs, but can write no more messages.
    ClosedOutput,
    LongLine,
    TooManyMessages,
    TooManyResponses,
    UnknownReceiver(String),
    SeveralMessagesOnOneLine,
    NotAMessage(String),
}

impl Trouble {
    /// What is wrong with a line that is not one message.
    pub(super) fn of_line(line: &[u8]) -> Self {
        let values = serde_json::Deserializer::from_slice(line).into_iter::<Value>();
        let messages = values.map_while(Result::ok).take_while(|value| value["body"].is_object());
        if messages.count() > 1 {
            Self::SeveralMessagesOnOneLine
        } else {
            Self::NotAMessage(String::from_utf8_lossy(line).into_owned())
        }
    }
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Silent(time) => write!(
                f,
                "did not answer `init` within {} s. It must write each message as one line, and flush its output",
                time.as_secs_f32()
            ),
            Self::Exited(status) if status.success() => {
                f.write_str("has ended. A node must keep reading its standard input")
            }
            Self::Exited(status) => write!(f, "has crashed ({status})"),
            Self::ClosedOutput => f.write_str("has closed its standard output"),
            Self::LongLine => write!(
                f,
                "wrote a line of more than {} MB. Each message must end with a line break",
                LINE_MAX / 1_000_000
            ),
            Self::TooManyMessages => {
                f.write_str("floods the network. Check that it waits between heartbeats, and between elections")
            }
            Self::TooManyResponses => {
                f.write_str("floods the network. It must answer each request of a client only once")
            }
            Self::UnknownReceiver(name) => {
                write!(f, "sent a message to “{}”, but there are only n1, n2, n3 and clients", printable(name))
            }
            Self::SeveralMessagesOnOneLine => f.write_str(
                "wrote several messages on one line. Write each message together with its line break, under a lock",
            ),
            Self::NotAMessage(line) => write!(
                f,
                "printed “{}”, which is not a message with `dest` and `body`. Print other text to the standard error",
                printable(line)
            ),
        }
    }
}
