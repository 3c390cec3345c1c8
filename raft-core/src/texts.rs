//! A macro for enums whose `Display` text is written next to each variant.

/// Defines an enum and its `Display` implementation. Each variant is followed by `=>` and the
/// arguments for `write!`, which can refer to the variant's fields by name. The macro is intended
/// only for the crates of this workspace.
#[doc(hidden)]
#[macro_export]
macro_rules! texts {
    ($(#[$about:meta])* $vis:vis enum $name:ident {
        $($(#[$variant_about:meta])* $variant:ident
            $({ $($(#[$field_about:meta])* $field:ident: $of:ty),* $(,)? })?
            $(($($value:ident: $value_of:ty),*))?
            => $text:literal $(, $arg:expr)*;)*
    }) => {
        $(#[$about])*
        $vis enum $name {
            $($(#[$variant_about])* $variant
                $({ $($(#[$field_about])* $field: $of),* })?
                $(($($value_of),*))?),*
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
