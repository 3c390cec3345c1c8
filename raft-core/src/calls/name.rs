//! The name of a traced function, as a value that the compiler checks.

use super::Call;

/// The name of a traced function in etcd or, for a part of an etcd function, in Rust.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Name(&'static str);

impl Name {
    /// Only for [`function_names!`](crate::function_names!).
    pub const fn declare(name: &'static str) -> Self {
        Self(name)
    }

    /// Returns the name as it is shown.
    pub const fn as_str(self) -> &'static str {
        self.0
    }
}

#[doc(hidden)]
impl Call {
    /// Returns the name of the function.
    pub fn name(&self) -> Name {
        Name(match self.function.etcd {
            "" => self.function.name,
            name => name,
        })
    }
}

/// Declares a [`Name`] for each traced function of a crate. `wal { Save }` declares `wal::Save`,
/// which is shown as `wal.Save`.
#[doc(hidden)]
#[macro_export]
macro_rules! function_names {
    ($($name:ident),*; $($receiver:ident { $($method:ident),* })*) => {
        $(
            #[allow(non_upper_case_globals, missing_docs)]
            pub const $name: $crate::calls::name::Name =
                $crate::calls::name::Name::declare(stringify!($name));
        )*
        $(
            #[allow(non_snake_case, non_upper_case_globals, missing_docs)]
            pub mod $receiver {
                use $crate::calls::name::Name;
                $(
                    pub const $method: Name =
                        Name::declare(concat!(stringify!($receiver), ".", stringify!($method)));
                )*
            }
        )*
    };
}
