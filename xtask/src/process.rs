//! Helpers for running subprocesses and parallel jobs.

use std::env;
use std::ffi::OsStr;
use std::io::{self, BufRead, BufReader, PipeReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;

/// An error is a message for the terminal; no code inspects it.
pub type Outcome<T = ()> = Result<T, String>;

/// The workspace root.
pub fn root() -> PathBuf {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package.parent().expect("the package is in a workspace").to_path_buf()
}

/// Cargo's target folder.
pub fn target() -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), |folder| root().join(folder))
}

pub fn processors() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Runs two jobs side by side.
pub fn both<A: Send, B>(
    first: impl FnOnce() -> Outcome<A> + Send,
    second: impl FnOnce() -> Outcome<B>,
) -> Outcome<(A, B)> {
    thread::scope(|scope| {
        let first = scope.spawn(first);
        let second = second();
        Ok((joined(first)?, second?))
    })
}

/// Runs a job for each item, each on its own thread.
pub fn in_parallel<T: Send, R: Send>(items: Vec<T>, job: impl Fn(T) -> Outcome<R> + Sync) -> Outcome<Vec<R>> {
    thread::scope(|scope| {
        let running: Vec<_> = items.into_iter().map(|item| scope.spawn(|| job(item))).collect();
        running.into_iter().map(joined).collect()
    })
}

fn joined<T>(thread: thread::ScopedJoinHandle<T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// Prints a progress message to standard error.
pub fn say(sentence: &str) {
    eprintln!("» {sentence}");
}

/// A command that runs in the project's folder.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root());
    command
}

/// The Cargo that launched this program, which preserves a toolchain override.
pub fn cargo() -> Command {
    command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Cargo with arguments that contain no spaces.
pub fn cargo_with(arguments: &str) -> Command {
    let mut cargo = cargo();
    cargo.args(arguments.split(' '));
    cargo
}

/// The program of this name on the PATH.
pub fn find(name: &str) -> Option<PathBuf> {
    candidates(name, &env::var_os("PATH")?, cfg!(windows)).find(|candidate| candidate.is_file())
}

fn candidates(name: &str, path: &OsStr, is_windows: bool) -> impl Iterator<Item = PathBuf> {
    // On Windows npm is `npm.cmd`. The `npm` beside it is a shell script, which cannot be started there.
    let suffixes: &[&str] = if is_windows { &[".exe", ".cmd"] } else { &[""] };
    env::split_paths(path)
        .flat_map(move |folder| suffixes.iter().map(move |suffix| folder.join(format!("{name}{suffix}"))))
}

/// Runs a command to completion, with inherited output.
pub fn run(command: &mut Command) -> Outcome {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    if status.success() { Ok(()) } else { Err(format!("`{}` failed ({status}).", line(command))) }
}

/// A command's standard output, or `None` if it fails or cannot be started.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs a command, echoing each line of its output and errors, and passing it to `observe`. Returns whether it succeeded,
/// because a failed test run still has counts to report.
pub fn run_observed(command: &mut Command, mut observe: impl FnMut(&str)) -> Outcome<bool> {
    let (mut child, output) = spawn_piped(command).map_err(|error| cannot_start(command, &error))?;
    for line in BufReader::new(output).split(b'\n') {
        let line = line.map_err(|error| format!("The output of a test run could not be read: {error}."))?;
        let line = String::from_utf8_lossy(&line);
        println!("{line}");
        observe(&line);
    }
    let status = child.wait().map_err(|error| cannot_start(command, &error))?;
    Ok(status.success())
}

/// Starts a command with one pipe for both streams, which keeps their lines in order.
fn spawn_piped(command: &mut Command) -> io::Result<(Child, PipeReader)> {
    let (reader, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn()?;

    // The reader would never see the end while `command` holds the other one.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    Ok((child, reader))
}

/// The command line, for error messages.
pub fn line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

fn cannot_start(command: &Command, error: &io::Error) -> String {
    format!("`{}` cannot be started: {error}.", line(command))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_may_be_a_batch_file_on_windows() {
        let files = |is_windows| candidates("npm", OsStr::new("bin"), is_windows).collect::<Vec<_>>();

        assert_eq!(files(true), ["bin/npm.exe", "bin/npm.cmd"].map(PathBuf::from));
        assert_eq!(files(false), [PathBuf::from("bin/npm")]);
    }
}
