//! CRC-16/XMODEM, by which Redis Cluster finds a key's slot; bit by bit, as keys are short.

/// x¹⁶ + x¹² + x⁵ + 1.
const POLYNOMIAL: u16 = 0x1021;

pub fn crc16(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |so_far, byte| {
        (0..8).fold(so_far ^ (u16::from(*byte) << 8), |rest, _| {
            (rest << 1) ^ if rest >> 15 == 1 { POLYNOMIAL } else { 0 }
        })
    })
}
