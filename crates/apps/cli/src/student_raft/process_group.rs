//! Programs with all their children. None of them outlives this program.

use std::ffi::OsStr;
use std::io::{self, ErrorKind};
use std::process::{Child, Command, Stdio};

/// To drop it ends all its processes.
pub(super) struct ProcessGroup {
    /// On Unix, the first process of a process group. It ends the group when its input is closed. The system also
    /// closes the input if this program is killed, and cannot tidy up any more.
    guard: Option<Child>,
    pub(super) children: Vec<Child>,
}

/// Starts a shell in a new process group, on Unix. It runs the script when its input is closed, with `argument` as `$0`.
pub(super) fn guard(script: &str, argument: &OsStr) -> Result<Option<Child>, String> {
    if !cfg!(unix) {
        return Ok(None);
    }
    let mut guard = Command::new("/bin/sh");
    guard.args(["-c", &format!("read line; {script}")]).arg(argument);
    guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    join(&mut guard, 0);
    guard.spawn().map(Some).map_err(|error| format!("/bin/sh cannot be started: {error}"))
}

impl ProcessGroup {
    pub(super) fn new() -> Result<Self, String> {
        Ok(Self { guard: guard("kill -s KILL 0", "sh".as_ref())?, children: Vec::new() })
    }

    pub(super) fn start(&mut self, command: &mut Command) -> Result<&mut Child, String> {
        if let Some(guard) = &self.guard {
            join(command, guard.id());
        }
        let child = command.spawn().map_err(|error| not_started(command, &error))?;
        Ok(self.children.push_mut(child))
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        if let Some(guard) = &mut self.guard {
            // This closes its input first.
            let _ = guard.wait();
        }
        for child in &mut self.children {
            if cfg!(windows) && matches!(child.try_wait(), Ok(None)) {
                let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &child.id().to_string()]).output();
            }
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

#[cfg(unix)]
fn join(command: &mut Command, group: u32) {
    std::os::unix::process::CommandExt::process_group(command, group.cast_signed());
}

#[cfg(not(unix))]
fn join(_: &mut Command, _: u32) {}

fn not_started(command: &Command, error: &io::Error) -> String {
    let program = command.get_program().to_string_lossy();
    let is_here = std::path::Path::new(&*program).is_file();
    match error.kind() {
        ErrorKind::NotFound if is_here && !program.contains('/') => {
            format!(
                "{program} is not a command. Write ./{program}, or put its interpreter before it, such as python3"
            )
        }
        ErrorKind::NotFound => {
            format!("{program} was not found. Check its name, and whether it is installed")
        }
        ErrorKind::PermissionDenied => {
            format!(
                "{program} may not be run. Put its interpreter before it, such as python3, or use chmod +x"
            )
        }
        _ => format!("{program} cannot be started: {error}"),
    }
}
