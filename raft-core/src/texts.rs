//! A macro for enums whose `Display` text is written next to each variant.

/// Defines an enum and its `Display` implementation. Each variant is followed by `=>` and the
/// arguments for `write!`, which can refer to the variant's fields by name. The macro is intended
/// only for the crates of this workspace.
#[doc(hidden)]
#[macro_export]
macro_rules! texts {
    ($(#[$attr:meta])* $vis:vis enum $name:ident {
        $($(#[$variant_attr:meta])* $variant:ident
            $({ $($(#[$field_attr:meta])* $field:ident: $field_type:ty),* $(,)? })?
            $(($($value:ident: $value_type:ty),*))?
            => $text:literal $(, $arg:expr)*;)*
    }) => {
        $(#[$attr])*
        $vis enum $name {
            $($(#[$variant_attr])* $variant
                $({ $($(#[$field_attr])* $field: $field_type),* })?
                $(($($value_type),*))?),*
        }

        impl std::fmt::Display for $name {
            #[allow(unused_variables, reason = "not every field is part of the text")]
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {
                    $(Self::$variant $({ $($field),* })? $(($($value),*))? => write!(f, $text $(, $arg)*)),*
                }
            }
        }
    };
}
