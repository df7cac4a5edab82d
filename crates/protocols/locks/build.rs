//! Tells the catalogue's build script where this family's content files are.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::metadata=CONTENT={}/src", std::env::var("CARGO_MANIFEST_DIR").unwrap_or_default());
}
