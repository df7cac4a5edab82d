//! Software floating point, which reproduces a product's `float` or `double` results on every platform.

/// A non-negative number with a given precision: 24 bits in a `float`, 53 in a `double`. Every operation rounds
/// to the nearest, halves to even, as IEEE 754 does; exponents have no bounds here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rounded<const BITS: u32> {
    /// Zero, or from 2^(BITS − 1) to 2^BITS − 1.
    significand: u64,
    exponent: i32,
}

pub type Float = Rounded<24>;
pub type Double = Rounded<53>;

impl<const BITS: u32> Rounded<BITS> {
    pub fn of(number: u64) -> Rounded<BITS> {
        Rounded::round(u128::from(number), 0, false)
    }

    pub fn times(self, other: Rounded<BITS>) -> Rounded<BITS> {
        let product = u128::from(self.significand) * u128::from(other.significand);
        Rounded::round(product, self.exponent + other.exponent, false)
    }

    /// The quotient. Division by zero, which no caller does, returns zero.
    pub fn over(self, other: Rounded<BITS>) -> Rounded<BITS> {
        /// Large enough to leave guard bits in the quotient, small enough that the dividend fits in a `u128`.
        const SHIFT: i32 = 66;
        let dividend = u128::from(self.significand) << SHIFT;
        let divisor = u128::from(other.significand);
        let (Some(quotient), Some(rest)) = (dividend.checked_div(divisor), dividend.checked_rem(divisor)) else {
            return Rounded { significand: 0, exponent: 0 };
        };
        Rounded::round(quotient, self.exponent - other.exponent - SHIFT, rest > 0)
    }

    /// Rounds down, saturating at `u64::MAX`.
    pub fn floor(self) -> u64 {
        match self.exponent {
            0.. if self.significand == 0 => 0,
            up @ 0.. if up as u32 <= self.significand.leading_zeros() => self.significand << up,
            0.. => u64::MAX,
            down => self.significand.checked_shr(down.unsigned_abs()).unwrap_or(0),
        }
    }

    /// Rounds significand · 2^exponent to `BITS` bits. `sticky` means that non-zero bits were already dropped.
    fn round(significand: u128, exponent: i32, sticky: bool) -> Rounded<BITS> {
        let length = 128 - significand.leading_zeros();
        if length <= BITS {
            // Nothing is truncated: a caller that sets `sticky` supplies enough bits.
            let up = if significand == 0 { 0 } else { BITS - length };
            return Rounded { significand: (significand as u64) << up, exponent: exponent - up as i32 };
        }
        let down = length - BITS;
        let kept = significand >> down;
        let dropped = significand & ((1 << down) - 1);
        let half = 1 << (down - 1);
        let up = dropped > half || (dropped == half && (sticky || kept & 1 == 1));
        let kept = kept as u64 + u64::from(up);
        let exponent = exponent + down as i32;
        match kept >> BITS {
            0 => Rounded { significand: kept, exponent },
            _ => Rounded { significand: kept >> 1, exponent: exponent + 1 },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn float_matches_f32(a: u32, b in 1..=u32::MAX, c: u16, shift in 0..32u32) {
            let a = a >> shift;
            let b = (b >> (31 - shift)).max(1);
            let emulated = Float::of(a.into()).over(Float::of(b.into())).times(Float::of(c.into()));
            let native = a as f32 / b as f32 * f32::from(c);
            prop_assert_eq!(emulated.floor(), native.floor() as u64);
            let scaled = emulated.times(Float::of(1 << 40));
            prop_assert_eq!(scaled.floor(), (native * (1u64 << 40) as f32).floor() as u64);
        }

        #[test]
        fn double_matches_f64(a: u64, b in 1..=u64::MAX, c: u32, shift in 0..64u32) {
            let a = a >> shift;
            let b = (b >> (63 - shift)).max(1);
            let emulated = Double::of(a).over(Double::of(b)).times(Double::of(c.into()));
            let native = a as f64 / b as f64 * f64::from(c);
            prop_assert_eq!(emulated.floor(), native.floor() as u64);
            let scaled = emulated.times(Double::of(1 << 50));
            prop_assert_eq!(scaled.floor(), (native * (1u64 << 50) as f64).floor() as u64);
        }
    }
}
