//! Tests at the limits of each encoded size, and of malformed input.

use super::*;

#[test]
fn values_around_every_power_of_two_round_trip() {
    for value in (0..64).flat_map(|bit| [(1 << bit) - 1, 1 << bit]).flat_map(|value: u64| [value, !value]) {
        let (mut out, signed) = (Vec::new(), value.cast_signed());
        put_unsigned(&mut out, value);
        put_signed(&mut out, signed);
        let mut input = out.as_slice();
        assert_eq!(get_unsigned(&mut input, MAX_LONG_BYTES), Ok(value));
        assert_eq!((out.len() - input.len(), input.len()), (size_of_unsigned(value), size_of_signed(signed)));
        assert_eq!(get_i64(&mut input), Ok(signed));
        assert!(input.is_empty());
    }
}

#[test]
fn signed_values_are_zigzag_encoded() {
    for (value, mut bytes) in [
        (0, &[0][..]),
        (-1, &[1]),
        (1, &[2]),
        (-64, &[0x7f]),
        (64, &[0x80, 1]),
        (i32::MAX, &[0xfe, 0xff, 0xff, 0xff, 0x0f]),
        (i32::MIN, &[0xff, 0xff, 0xff, 0xff, 0x0f]),
    ] {
        let mut out = Vec::new();
        put_signed(&mut out, value.into());
        assert_eq!(out, bytes);
        assert_eq!(get_i32(&mut bytes), Ok(value));
    }
}

#[test]
fn an_unterminated_varint_is_truncated_or_too_long() {
    for length in 0..8 {
        let mut input = &[0xff; 8][..length];
        let error = if length < 5 { VarintError::Truncated } else { VarintError::TooLong((1 << 35) - 1) };
        assert_eq!(get_u32(&mut input), Err(error));
        assert_eq!(input.len(), length.saturating_sub(5));
    }
    assert_eq!(get_i64(&mut &[0xff; 9][..]), Err(VarintError::Truncated));
    assert_eq!(get_i64(&mut &[0xff; 10][..]), Err(VarintError::TooLong(u64::MAX)));
}

#[test]
fn padding_is_accepted_up_to_the_maximum_size() {
    let padded = [0x81, 0x80, 0x80, 0x80, 0];
    assert_eq!(get_unsigned(&mut &padded[..], 5), Ok(1));
    assert_eq!(get_unsigned(&mut &padded[..], 4), Err(VarintError::TooLong(1)));
}

#[test]
fn only_get_u32_rejects_excess_bits() {
    assert_eq!(get_u32(&mut &[0xff, 0xff, 0xff, 0xff, 0x0f][..]), Ok(u32::MAX));
    let int = [0x82, 0x80, 0x80, 0x80, 0x10];
    assert_eq!(get_u32(&mut &int[..]), Err(VarintError::Overflow));
    assert_eq!(get_i32(&mut &int[..]), Ok(1));
    assert_eq!(get_i64(&mut &[0x82, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x7e][..]), Ok(1));
}
