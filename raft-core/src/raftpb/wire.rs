//! The subset of the protobuf wire format that etcd's records need.

texts! {
    /// Why bytes cannot be decoded as the expected record.
    #[derive(Clone, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum DecodeError {
        /// The bytes end inside a field.
        UnexpectedEnd {
            /// Offset at which a byte was expected.
            at: usize,
        } => "unexpected end of data at byte {at}";
        /// A number has more than 64 bits.
        VarintTooLong {
            /// Offset of the number's first byte.
            at: usize,
        } => "number at byte {at} exceeds 64 bits";
        /// A field has an unsupported wire type, or a different one than expected.
        WrongWireType {
            /// Number of the field.
            field: u64,
            /// The wire type that was found.
            wire_type: u8,
        } => "field {field} has unexpected wire type {wire_type}";
        /// A number is not a valid value of its enum.
        UnknownVariant {
            /// The enum that was expected.
            of: &'static str,
            /// The number found.
            value: u64,
        } => "{value} is not a {of}";
        /// A message in `responses` has responses of its own.
        NestedTooDeep => "a response has responses";
    }
}

impl std::error::Error for DecodeError {}

// Protobuf's wire types. A field's key holds the wire type in its low bits, below the field number.
const WIRE_VARINT: u8 = 0;
const WIRE_FIXED64: u8 = 1;
const WIRE_BYTES: u8 = 2;
const WIRE_FIXED32: u8 = 5;
const WIRE_TYPE_BITS: u32 = 3;
const WIRE_TYPE_MASK: u64 = (1 << WIRE_TYPE_BITS) - 1;

/// Returns the length of `value` as a varint: one byte per 7 bits, rounded up. For 1 to 64 bits
/// that equals `(9 * bits + 64) / 64`, which compiles to a shift instead of a division.
pub(crate) fn varint_len(value: u64) -> u64 {
    let bits = u64::from(64 - (value | 1).leading_zeros());
    (9 * bits + 64) / 64
}

/// The value of one field.
pub(crate) enum Field<'a> {
    /// A number, boolean or enum.
    Varint(u64),
    /// Bytes, an embedded message or a packed list.
    Bytes(&'a [u8]),
}

impl<'a> Field<'a> {
    /// Returns the value as a number. `field` is the field number to name in the error.
    pub(crate) fn varint(self, field: u64) -> Result<u64, DecodeError> {
        match self {
            Self::Varint(value) => Ok(value),
            Self::Bytes(_) => Err(DecodeError::WrongWireType {
                field,
                wire_type: WIRE_BYTES,
            }),
        }
    }

    /// Returns the value as an enum variant. `all` lists the variants in order, numbered from 0.
    pub(crate) fn variant<T: Copy>(
        self,
        field: u64,
        enum_name: &'static str,
        all: &[T],
    ) -> Result<T, DecodeError> {
        let value = self.varint(field)?;
        let known = usize::try_from(value).ok().and_then(|at| all.get(at));
        known.copied().ok_or(DecodeError::UnknownVariant {
            of: enum_name,
            value,
        })
    }

    /// Returns the value as bytes. `field` is the field number to name in the error.
    pub(crate) fn bytes(self, field: u64) -> Result<&'a [u8], DecodeError> {
        match self {
            Self::Bytes(bytes) => Ok(bytes),
            Self::Varint(_) => Err(DecodeError::WrongWireType {
                field,
                wire_type: WIRE_VARINT,
            }),
        }
    }
}

/// Appends fields to a buffer.
#[derive(Default)]
pub(crate) struct Writer(Vec<u8>);

impl Writer {
    pub(crate) fn varint_field(&mut self, field: u64, value: u64) {
        self.varint(field << WIRE_TYPE_BITS | u64::from(WIRE_VARINT));
        self.varint(value);
    }

    pub(crate) fn bytes_field(&mut self, field: u64, bytes: &[u8]) {
        self.varint(field << WIRE_TYPE_BITS | u64::from(WIRE_BYTES));
        self.varint(bytes.len() as u64);
        self.0.extend_from_slice(bytes);
    }

    /// Writes an embedded message. Its length is known only after `write` has run, so the length is
    /// appended and then rotated to the front.
    pub(crate) fn message_field(&mut self, field: u64, write: impl FnOnce(&mut Self)) {
        self.varint(field << WIRE_TYPE_BITS | u64::from(WIRE_BYTES));
        let start = self.0.len();
        write(self);
        let end = self.0.len();
        self.varint((end - start) as u64);
        let len = self.0.len() - end;
        self.0[start..].rotate_right(len);
    }

    pub(crate) fn finish(self) -> Vec<u8> {
        self.0
    }

    /// Writes `value` as a varint, without a field key.
    fn varint(&mut self, mut value: u64) {
        while value >= 0x80 {
            self.0.push(value as u8 | 0x80);
            value >>= 7;
        }
        self.0.push(value as u8);
    }
}

/// Reads the fields of an encoded message in order.
pub(crate) struct Reader<'a> {
    data: &'a [u8],
    position: usize,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(data: &'a [u8]) -> Self {
        Self { data, position: 0 }
    }

    /// Returns the next field and its number, or `None` at the end. Fixed-width fields are skipped,
    /// because etcd's records have none.
    pub(crate) fn next_field(&mut self) -> Result<Option<(u64, Field<'a>)>, DecodeError> {
        while self.position < self.data.len() {
            let key = self.varint()?;
            let field = key >> WIRE_TYPE_BITS;
            match (key & WIRE_TYPE_MASK) as u8 {
                WIRE_VARINT => return Ok(Some((field, Field::Varint(self.varint()?)))),
                WIRE_FIXED64 => drop(self.take(8)?),
                WIRE_BYTES => {
                    let len = self.varint()?;
                    return Ok(Some((field, Field::Bytes(self.take(len)?))));
                }
                WIRE_FIXED32 => drop(self.take(4)?),
                wire_type => return Err(DecodeError::WrongWireType { field, wire_type }),
            }
        }
        Ok(None)
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.position == self.data.len()
    }

    /// Consumes and returns the next `len` bytes.
    fn take(&mut self, len: u64) -> Result<&'a [u8], DecodeError> {
        let rest = &self.data[self.position..];
        let end = DecodeError::UnexpectedEnd {
            at: self.data.len(),
        };
        let len = usize::try_from(len).map_err(|_| end.clone())?;
        let bytes = rest.get(..len).ok_or(end)?;
        self.position += len;
        Ok(bytes)
    }

    /// Reads a varint, without a field key.
    pub(crate) fn varint(&mut self) -> Result<u64, DecodeError> {
        let start = self.position;
        let mut value = 0u64;
        for shift in (0..70).step_by(7) {
            let byte = *self
                .data
                .get(self.position)
                .ok_or(DecodeError::UnexpectedEnd { at: self.position })?;
            self.position += 1;
            if shift == 63 && byte > 1 {
                break;
            }
            value |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Ok(value);
            }
        }
        Err(DecodeError::VarintTooLong { at: start })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn varint_lengths_change_at_powers_of_128() {
        let lengths = [
            (0, 1),
            (127, 1),
            (128, 2),
            (16_383, 2),
            (16_384, 3),
            (u64::MAX, 10),
        ];
        for (value, expected) in lengths {
            assert_eq!(varint_len(value), expected, "{value}");
            let mut writer = Writer::default();
            writer.varint(value);
            assert_eq!(writer.0.len() as u64, expected, "{value}");
            assert_eq!(Reader::new(&writer.0).varint(), Ok(value));
        }
    }

    #[test]
    fn a_varint_of_more_than_64_bits_is_rejected() {
        let error = Reader::new(&[0xff; 11]).varint().unwrap_err();
        assert_eq!(error, DecodeError::VarintTooLong { at: 0 });
    }

    #[test]
    fn a_field_longer_than_the_data_is_rejected() {
        let error = Reader::new(&[0x0a, 5, 1]).next_field().err();
        assert_eq!(error, Some(DecodeError::UnexpectedEnd { at: 3 }));
    }
}
