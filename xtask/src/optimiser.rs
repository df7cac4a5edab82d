//! Runs Binaryen's `wasm-opt` on the main modules. Chunks are left as they are: it would take minutes, and after
//! compression they would be no smaller.
//!
//! It is optional: without it the build prints a notice and continues. Trunk's own call is disabled in `index.html`,
//! because Trunk fails if the optimiser is missing or old, and does not cache its results.

use crate::process::{Outcome, command, find, output, run, say, target};
use crate::tools::NpmTool;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Older versions fail on current Rust output.
const VERSION_MIN: u32 = 132;
/// Makes V8 optimise only the hottest functions of wasm-opt. By default that can take far longer than wasm-opt's own work.
const NODE_FLAG: &str = "--wasm-tiering-budget=100000000";
const BINARYEN: NpmTool = NpmTool { package: "binaryen", version: "132.0.0" };

/// Each of these makes the page's main module smaller after compression.
const PAGE_PASSES: &[&str] = &[
    // The lowest kilobyte is the end of the stack, so small constants can be folded into loads and stores.
    "--low-memory-unused",
    // These remove repetitions that Brotli encodes at a lower cost.
    "--skip-pass=merge-similar-functions",
    "--skip-pass=local-cse",
    "--skip-pass=code-folding",
    // A large function that is inlined into its only caller no longer lies beside the functions that resemble it.
    "--one-caller-inline-max-function-size=60",
    "-Oz",
    "--flatten",
    "--rereloop",
    "-Oz",
    "-Oz",
    "--reorder-functions-by-name",
];
/// LLVM has optimised the worker for speed already. `-O3` would make it 4 % smaller, and takes minutes. Sorting by name
/// puts similar functions side by side, where they compress better.
const WORKER_PASSES: &[&str] = &["-O1", "--reorder-functions-by-name"];

/// Optimises the page's main module for size.
pub fn optimise_page(module: &Path) -> Outcome {
    let Some(optimiser) = Optimiser::find() else {
        say("There is no wasm-opt: the page is built without the optimiser.");
        return Ok(());
    };
    optimiser.optimise(module, PAGE_PASSES)
}

pub fn optimise_worker(module: &Path) -> Outcome {
    Optimiser::find().map_or(Ok(()), |optimiser| optimiser.optimise(module, WORKER_PASSES))
}

struct Optimiser {
    /// The program, and its flag and script if the program is Node.
    argv: Vec<PathBuf>,
    version: u32,
}

impl Optimiser {
    /// Prefers a recent enough one on the PATH to the project's own copy.
    fn find() -> Option<Self> {
        let on_path = find("wasm-opt").map(|program| vec![program]);
        // Run through Node directly, because npm's launcher differs between systems.
        let script = BINARYEN.folder().join("bin/wasm-opt");
        let installed = find("node").filter(|_| script.is_file()).map(|node| vec![node, NODE_FLAG.into(), script]);
        on_path.into_iter().chain(installed).find_map(|argv| {
            // wasm-opt version 132 (version_132)
            let text = output(command_of(&argv).arg("--version"))?;
            let version = text.split_whitespace().nth(2)?.parse().ok()?;
            (version >= VERSION_MIN).then_some(Self { argv, version })
        })
    }

    /// Optimises a file in place. Results are cached by content.
    fn optimise(&self, wasm: &Path, passes: &[&str]) -> Outcome {
        let name = wasm.file_name().expect("a file has a name").to_string_lossy();
        let bytes = fs::read(wasm).map_err(|error| format!("{}: {error}.", wasm.display()))?;
        let mut hasher = DefaultHasher::new();
        (&bytes, passes, self.version).hash(&mut hasher);
        let cache_folder = target().join("wasm-opt");
        let cached = cache_folder.join(format!("{:016x}.wasm", hasher.finish()));
        if !cached.is_file() {
            say(&format!("Optimising {name} with wasm-opt {} {}", self.version, passes.join(" ")));
            let written = || -> std::io::Result<PathBuf> {
                fs::create_dir_all(&cache_folder)?;
                Ok(cached.with_extension("unfinished"))
            };
            let unfinished = written().map_err(|error| format!("{}: {error}.", cache_folder.display()))?;
            run(command_of(&self.argv).args(passes).arg(wasm).arg("-o").arg(&unfinished))?;
            fs::rename(&unfinished, &cached).map_err(|error| format!("{}: {error}.", cached.display()))?;
        }
        fs::copy(&cached, wasm).map_err(|error| format!("{}: {error}.", wasm.display()))?;
        Ok(())
    }
}

pub fn install() {
    if Optimiser::find().is_none() {
        BINARYEN.install();
    }
}

fn command_of(argv: &[PathBuf]) -> Command {
    let mut command = command(&argv[0]);
    command.args(&argv[1..]);
    command
}
