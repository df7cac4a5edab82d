//! The command line.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use std::io;

#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    let arguments: Vec<String> = std::env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned()).collect();
    let mut out = io::BufWriter::new(io::stdout().lock());
    let code = faultline_cli::main(Catalogue(CATALOGUE), &arguments, &mut out, &mut io::stderr().lock());
    std::process::exit(code);
}
