//! Checks that folded code has no effect that a reader would miss.

use syn::spanned::Spanned;
use syn::visit_mut::{self, VisitMut};
use syn::{Expr, Ident};

/// The functions that folded code may call, apart from constructors.
const READ_ONLY: [&str; 11] = [
    "clone",
    "first_index",
    "id",
    "known_term",
    "last_entry_id",
    "len",
    "new",
    "summary",
    "term_or_zero",
    "vote_request",
    "voter_nodes",
];

/// Returns the name of the function or method that an expression calls, unless it is a constructor
/// such as `Some`.
pub(crate) fn callee(expression: &Expr) -> Option<&Ident> {
    let name = match expression {
        Expr::MethodCall(call) => &call.method,
        Expr::Call(call) => match &*call.func {
            Expr::Path(function) => &function.path.segments.last()?.ident,
            _ => return None,
        },
        _ => return None,
    };
    name.to_string()
        .starts_with(char::is_lowercase)
        .then_some(name)
}

/// Fails unless the expression only reads and builds values. It may also call `own_functions`.
pub(super) fn check(expression: &Expr, own_functions: &[Ident]) -> syn::Result<()> {
    let mut checker = Checker {
        own_functions,
        result: Ok(()),
    };
    checker.visit_expr_mut(&mut expression.clone());
    checker.result
}

struct Checker<'a> {
    own_functions: &'a [Ident],
    result: syn::Result<()>,
}

impl VisitMut for Checker<'_> {
    fn visit_expr_mut(&mut self, expression: &mut Expr) {
        let is_listed = |name: &Ident| {
            READ_ONLY.iter().any(|it| name == it) || self.own_functions.contains(name)
        };
        let is_read_only = match &*expression {
            Expr::Call(_) | Expr::MethodCall(_) => callee(expression).is_none_or(is_listed),
            Expr::Reference(reference) => reference.mutability.is_none(),
            Expr::Binary(binary) => !crate::instrument::is_compound_assignment(binary.op),
            Expr::Field(_) | Expr::Lit(_) | Expr::Path(_) | Expr::Unary(_) => true,
            Expr::Cast(_) | Expr::Paren(_) | Expr::Struct(_) | Expr::Tuple(_) => true,
            _ => false,
        };
        if is_read_only {
            visit_mut::visit_expr_mut(self, expression);
        } else {
            let text = "an event is folded, so it may only read; move this to its own line";
            self.result = Err(syn::Error::new(expression.span(), text));
        }
    }
}
