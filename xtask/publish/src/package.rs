//! The zip archives that a blogger unpacks into any static site. That of the site has everything that the app, the chapters
//! and embeds load or link to. Link previews are left out: they need the site's absolute URL, and the cards are large.
//! So are the scenario pages' static frames for desktops. That for embeds has the app alone, as `embed.rs` copies it.

use crate::{Outcome, compress, read, unreadable, unwritable};
use faultline_site::{without_desktop_frame, without_previews};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The archive's only top-level folder.
const FOLDER: &str = "faultline";
const LEFT_OUT: [&str; 3] = ["card.png", "oembed.json", "sitemap.xml"];

#[derive(Clone, Copy)]
pub struct Kind {
    /// A development build lacks some of these.
    required: &'static [&'static str],
    bytes_max: Option<usize>,
}

/// It grows with the catalogue, and published posts link to its pictures, so it has no limit.
pub const SITE: Kind =
    Kind { required: &["index.html", "fault-line.js", "faultline.html", "learn", "s"], bytes_max: None };
pub const EMBED: Kind = Kind { required: &["index.html", "fault-line.js"], bytes_max: Some(20_000_000) };

/// Writes the archive of a published folder, and returns a summary. The same files always give the same bytes.
pub fn write(site: &Path, archive: &Path, kind: Kind) -> Outcome<String> {
    let bytes = pack(site, kind)?;
    let written = archive.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(archive, &bytes));
    written.map_err(|error| unwritable(archive, &error))?;
    Ok(format!("{}: {:.1} MB", archive.display(), bytes.len() as f64 / 1e6))
}

fn pack(site: &Path, kind: Kind) -> Outcome<Vec<u8>> {
    if let Some(missing) = kind.required.iter().find(|name| !site.join(name).exists()) {
        return Err(format!("{} has no `{missing}`: run `cargo xtask build` first.", site.display()));
    }
    let license = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../LICENSE");
    let mut files = BTreeMap::from([(format!("{FOLDER}/LICENSE"), license)]);
    list(site, FOLDER, &mut files)?;
    let failed = |error: rawzip::Error| format!("The archive cannot be packed: {error}.");
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (name, path) in &files {
        let content = match name.ends_with("/index.html") {
            true if name.contains("/s/") => without_desktop_frame(&without_previews(&read(path)?)).into_bytes(),
            true => without_previews(&read(path)?).into_bytes(),
            false => fs::read(path).map_err(|error| unreadable(path, &error))?,
        };
        add(&mut zip, name, &content).map_err(failed)?;
    }
    let bytes = zip.finish().map_err(failed)?;
    if let Some(bytes_max) = kind.bytes_max
        && bytes.len() > bytes_max
    {
        return Err(format!("The archive would have {} bytes, but the limit is {bytes_max}.", bytes.len()));
    }
    Ok(bytes)
}

/// Collects the files under a folder by their names in the archive.
fn list(folder: &Path, prefix: &str, files: &mut BTreeMap<String, PathBuf>) -> Outcome {
    for entry in fs::read_dir(folder).map_err(|error| unreadable(folder, &error))? {
        let entry = entry.map_err(|error| unreadable(folder, &error))?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = entry.path();
        if path.is_dir() {
            list(&path, &format!("{prefix}/{name}"), files)?;
        } else if !LEFT_OUT.contains(&name.as_str()) {
            files.insert(format!("{prefix}/{name}"), path);
        }
    }
    Ok(())
}

fn add(zip: &mut ZipArchiveWriter<Vec<u8>>, name: &str, content: &[u8]) -> Result<(), rawzip::Error> {
    // A fixed date keeps the archive reproducible, and the web server's user must be able to read the files.
    let date = UtcDateTime::from_components(2020, 1, 1, 0, 0, 0, 0).expect("a valid date");
    let file = zip.new_file(name).compression_method(CompressionMethod::DEFLATE);
    let (mut entry, _) = file.last_modified(date).unix_permissions(0o100_644).start()?;
    entry.write_all(&compress::raw(content))?;
    entry.finish(DataDescriptorOutput::new(rawzip::crc32(content), content.len() as u64))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use libdeflater::Decompressor;
    use rawzip::ZipArchive;
    use std::{env, process};

    const PAGE: &str = "<title>A</title>\n<meta property=\"og:image\" content=\"../../s/a/card.png\" />\n\
        <div class=\"sight desktop\"><svg></svg></div>\n";
    /// Sorted as in the archive.
    const KEPT: [&str; 6] =
        ["fault-line.js", "faultline.html", "index.html", "learn/a/calm.svg", "s/a/index.html", "s/a/zh/run.svg"];

    struct Site(PathBuf);

    impl Site {
        fn new<'a>(test: &str, files: impl IntoIterator<Item = &'a str>) -> Site {
            let folder = env::temp_dir().join(format!("faultline-package-{}-{test}", process::id()));
            for name in files {
                let file = folder.join(name);
                fs::create_dir_all(file.parent().unwrap()).unwrap();
                fs::write(file, PAGE).unwrap();
            }
            Site(folder)
        }
    }

    impl Drop for Site {
        fn drop(&mut self) {
            drop(fs::remove_dir_all(&self.0));
        }
    }

    fn unpack(bytes: &[u8]) -> BTreeMap<String, String> {
        let zip = ZipArchive::from_slice(bytes).unwrap();
        let mut entries = zip.entries();
        let mut files = BTreeMap::new();
        while let Some(header) = entries.next_entry().unwrap() {
            let entry = zip.get_entry(header.wayfinder()).unwrap();
            let mut content = vec![0; header.uncompressed_size_hint() as usize];
            Decompressor::new().deflate_decompress(entry.data(), &mut content).unwrap();
            assert_eq!(libdeflater::crc32(&content), header.crc32());
            let text = String::from_utf8(content).unwrap();
            files.insert(header.file_path().try_normalize().unwrap().as_ref().to_owned(), text);
        }
        files
    }

    #[test]
    fn the_archive_has_the_site_and_the_license_but_no_previews() {
        let site = Site::new("contents", KEPT.into_iter().chain(["s/a/card.png", "s/a/oembed.json", "sitemap.xml"]));
        let files = unpack(&pack(&site.0, SITE).unwrap());
        let expected = ["LICENSE"].into_iter().chain(KEPT).map(|name| format!("faultline/{name}"));
        assert_eq!(files.keys().cloned().collect::<Vec<_>>(), expected.collect::<Vec<_>>());
        assert!(files["faultline/LICENSE"].contains("Permission is hereby granted"));
        assert_eq!(files["faultline/s/a/index.html"], "<title>A</title>\n\n");
        assert!(files["faultline/index.html"].contains("sight desktop"));
        assert_eq!(files["faultline/faultline.html"], PAGE);
    }

    #[test]
    fn the_archive_for_embeds_has_the_app_alone() {
        let app = ["image-fonts.css", "page-1_bg.wasm", "worker-1/worker.js"];
        let site = Site::new("whole", KEPT.into_iter().chain(app).chain(["manual/index.html"]));
        let copy = Site::new("embed", []);
        crate::embed::write(&site.0, &copy.0).unwrap();

        let files = unpack(&pack(&copy.0, EMBED).unwrap());
        let names: Vec<&str> = files.keys().map(|name| name.trim_start_matches("faultline/")).collect();
        assert_eq!(names, ["LICENSE", "fault-line.js", app[0], "index.html", app[1], app[2]]);
    }

    #[test]
    fn the_archive_is_reproducible() {
        let first = Site::new("first", KEPT);
        let second = Site::new("second", KEPT.into_iter().rev());
        let file = fs::File::options().write(true).open(second.0.join("index.html")).unwrap();
        file.set_modified(std::time::UNIX_EPOCH).unwrap();
        assert_eq!(pack(&first.0, SITE).unwrap(), pack(&second.0, SITE).unwrap());
    }

    #[test]
    fn an_oversized_archive_for_embeds_is_an_error() {
        let site = Site::new("size", ["index.html", "fault-line.js"]);
        let size = pack(&site.0, EMBED).unwrap().len();
        let limited = |bytes_max| Kind { bytes_max: Some(bytes_max), ..EMBED };
        assert!(pack(&site.0, limited(size)).is_ok());
        let expected = format!("The archive would have {size} bytes, but the limit is {}.", size - 1);
        assert_eq!(pack(&site.0, limited(size - 1)), Err(expected));
    }

    #[test]
    fn a_development_build_is_an_error() {
        let site = Site::new("development", ["index.html", "fault-line.js"]);
        assert!(pack(&site.0, SITE).unwrap_err().contains("has no `faultline.html`"));
    }
}
