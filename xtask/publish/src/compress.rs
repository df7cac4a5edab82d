//! DEFLATE in its three containers.

use libdeflater::{CompressionError, CompressionLvl, Compressor};

/// The lowest level that searches for a near-optimal encoding. Level 12 saves another 4% in five times as long.
const LEVEL: i32 = 10;

/// For zip archives.
pub fn raw(bytes: &[u8]) -> Vec<u8> {
    compress(bytes, Compressor::deflate_compress)
}

/// For PNG.
pub fn zlib(bytes: &[u8]) -> Vec<u8> {
    compress(bytes, Compressor::zlib_compress)
}

pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    compress(bytes, Compressor::gzip_compress)
}

fn compress(
    bytes: &[u8],
    container: impl Fn(&mut Compressor, &[u8], &mut [u8]) -> Result<usize, CompressionError>,
) -> Vec<u8> {
    let mut compressor = Compressor::new(CompressionLvl::new(LEVEL).expect("a valid level"));
    // Of the three containers, gzip has the largest overhead.
    let mut packed = vec![0; compressor.gzip_compress_bound(bytes.len())];
    let length = container(&mut compressor, bytes, &mut packed).expect("the output fits its bound");
    packed.truncate(length);
    packed
}
