//! The `#[traced]` attribute, which makes a function report its calls to `raft_core::calls`.
#![forbid(unsafe_code)]

mod branches;
mod fold;
mod instrument;
mod site;

use branches::MAX_BRANCHES;
use fold::Folds;
use instrument::Instrumenter;
use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use site::{MAX_LINES, NoteKind, Origin, Unit, line_of};
use syn::{FnArg, Ident, ItemFn, LitStr, Pat, Path, ReturnType, Signature, parse_quote};

/// Records the function's arguments and result, the lines and the branches that ran, the outcome of
/// each condition, the operands of each comparison, the values of bindings, the values before and
/// after an assignment, and the place of each call. Also finds the lines that the source view
/// folds.
///
/// Write `#[traced(etcd = Name)]` on a function that etcd has, and `#[traced(part)]` on a part of a
/// longer etcd function. Both refer to a constant in `crate::function_names`: the one at the given
/// path, or the one with the function's own name. `etcd = "Name"` and a bare `#[traced]` need no
/// constant. The expansion also refers to `crate::calls`, so a crate other than raft-core needs
/// `use raft_core::calls;` at its root.
///
/// - `result = out` records the output parameter `out` as the result instead of as an argument.
/// - `lookup` marks a function that only reads the log, which `calls::record` leaves out.
/// - `fold(recycle, release_each)` names functions that etcd does not have. A statement that only
///   calls one is folded. So is an `if` that only tests one, unless its branch runs. A name that
///   the function does not call is an error.
/// - Of a `match stage`, only the statements in the arms are shown. A function that runs one stage
///   per step therefore reads as if it ran them all. The arm of a stage that `fold` names is shown
///   only if it runs.
/// - `events.push(..)` is folded, so its argument can call only the read-only functions that
///   `fold/read_only.rs` lists.
/// - A value is recorded only if its type implements `calls::ToValue`.
/// - A closure or a macro call counts as one piece. Write a `for` loop to show each round.
/// - The function can have at most 128 lines and 64 branches, and cannot return `impl Trait`.
/// - If a binding's type is inferred only from later lines, the compiler may demand `ToValue` for
///   it. Annotate the type in that case.
#[proc_macro_attribute]
pub fn traced(
    arguments: proc_macro::TokenStream,
    item: proc_macro::TokenStream,
) -> proc_macro::TokenStream {
    let mut options = Options::default();
    let parser = syn::meta::parser(|meta| {
        if meta.path.is_ident("etcd") {
            let value = meta.value()?;
            options.etcd_name = Some(if value.peek(LitStr) {
                value.parse::<LitStr>()?.into_token_stream()
            } else {
                declared_name(&value.parse::<Path>()?)
            });
        } else if meta.path.is_ident("part") {
            options.is_declared_part = true;
        } else if meta.path.is_ident("result") {
            options.output = Some(meta.value()?.parse()?);
        } else if meta.path.is_ident("lookup") {
            options.is_lookup = true;
        } else if meta.path.is_ident("fold") {
            meta.parse_nested_meta(|name| {
                options
                    .own_functions
                    .push(name.path.require_ident()?.clone());
                Ok(())
            })?;
        } else {
            let expected = "`etcd = Name`, `part`, `result = parameter`, `lookup` or `fold(name)`";
            return Err(meta.error(format!("expected {expected}")));
        }
        Ok(())
    });
    syn::parse_macro_input!(arguments with parser);
    let function = syn::parse_macro_input!(item as ItemFn);
    expand(function, &options)
        .unwrap_or_else(|error| error.to_compile_error())
        .into()
}

/// The arguments of the attribute.
#[derive(Default)]
struct Options {
    /// An expression of type `&str`.
    etcd_name: Option<TokenStream>,
    is_declared_part: bool,
    output: Option<Ident>,
    is_lookup: bool,
    own_functions: Vec<Ident>,
}

fn declared_name(path: &impl ToTokens) -> TokenStream {
    quote!(crate::function_names::#path.as_str())
}

/// Inserts an instrumented copy of the body before the original, which stays as it is. The lints
/// therefore check the code as it was written, and it runs at full speed when nobody records.
fn expand(mut function: ItemFn, options: &Options) -> syn::Result<TokenStream> {
    let etcd_name = options.etcd_name.clone().unwrap_or(quote!(""));
    let output = options.output.as_ref();
    let signature = &function.sig;
    let first_line = line_of(signature.fn_token.span);
    let last_line = line_of(function.block.brace_token.span.close());
    if last_line.saturating_sub(first_line) >= MAX_LINES {
        let text = format!("a traced function can have at most {MAX_LINES} lines; split this one");
        return Err(syn::Error::new(signature.ident.span(), text));
    }
    let origin = Origin { first_line };
    let folds = Folds::find(origin, &function.block, &options.own_functions)?;
    let mut instrumenter = Instrumenter::new(origin, &folds);
    let mut body = (*function.block).clone();
    let own_lines = origin.lines(signature) | instrumenter.instrument_body(&mut body);
    if instrumenter.branches.len() > MAX_BRANCHES {
        let text = format!("a traced function can have at most {MAX_BRANCHES} branches");
        return Err(syn::Error::new(signature.ident.span(), text));
    }
    let syntax = folds.to_syntax(options.is_lookup, &instrumenter.assignments);
    let branches = instrumenter.branches.note();
    let node = set_node(signature);
    let is_output = |pattern: &Pat| matches!(pattern, Pat::Ident(it) if Some(&it.ident) == output);
    let arguments = signature.inputs.iter().map(|input| match input {
        FnArg::Typed(argument) if !is_output(&argument.pat) => {
            instrumenter.note_names(NoteKind::Argument, &argument.pat, Some(&argument.ty))
        }
        _ => TokenStream::new(),
    });
    let (result_type, unit) = match &signature.output {
        ReturnType::Default => (quote!(()), Unit::Number),
        ReturnType::Type(_, result) => (result.to_token_stream(), Unit::from_type(result)),
    };
    let site = origin.site(NoteKind::Result, unit, &signature.ident);
    let returned = output.map_or(quote!(__result), ToTokens::to_token_stream);
    let result = instrument::note(site, &returned);
    let name = if options.is_declared_part {
        declared_name(&signature.ident)
    } else {
        signature.ident.to_string().into_token_stream()
    };
    let instrumented = parse_quote! {
        if crate::calls::probe::runs_instrumented_copy() {
            #[allow(unused, unreachable_code, clippy::all, clippy::pedantic)]
            return crate::calls::probe::run_out_of_line(move || -> #result_type {
                use crate::calls::probe::{self as __probe, Fallback as _, Noted as _, Owned as _};
                static FUNCTION: crate::calls::Function = crate::calls::Function {
                    name: #name,
                    etcd: #etcd_name,
                    file: file!(),
                    first_line: #first_line,
                    last_line: #last_line,
                };
                static SYNTAX: __probe::Syntax = #syntax;
                let __recording = __probe::enter(&FUNCTION, &SYNTAX);
                let mut __lines: u128 = #own_lines;
                let mut __branches: u64 = 0;
                #node
                #(#arguments)*
                // The closure catches `return` and `?`.
                let __result = __probe::run(|| -> #result_type #body);
                #result
                if __recording {
                    #branches
                    __probe::leave(__lines);
                }
                __result
            });
        }
    };
    function.block.stmts.insert(0, instrumented);
    Ok(function.into_token_stream())
}

/// Returns the statement that takes the call's node from `self`, or from the first argument of a
/// constructor.
fn set_node(signature: &Signature) -> Option<TokenStream> {
    let owner = match signature.inputs.first()? {
        FnArg::Receiver(receiver) => receiver.self_token.to_token_stream(),
        FnArg::Typed(argument) => match &*argument.pat {
            Pat::Ident(pattern) => pattern.ident.to_token_stream(),
            _ => return None,
        },
    };
    Some(quote!(if __recording { (&__probe::Probe(&#owner)).set_node(); }))
}
