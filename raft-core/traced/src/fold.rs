//! Finds the code that only Raftglass needs, so that the rest can be read like etcd's.
//!
//! That code records events, recycles buffers, selects the stage of the Ready loop that runs in
//! this step, or runs only if a rule is off or the probe strategy is not etcd's.

mod read_only;
mod tokens;

pub(crate) use read_only::callee;

use crate::instrument::{bound_names, without_guard};
use crate::site::{Lines, Origin};
use proc_macro2::{Span, TokenStream};
use quote::{ToTokens, quote};
use syn::spanned::Spanned;
use syn::token::Brace;
use syn::visit_mut::{self, VisitMut};
use syn::{Arm, BinOp, Block, Expr, ExprIf, ExprMatch, Ident, Local, Member, Pat, Stmt, UnOp};
use tokens::{Extent, Token};

/// The fields and variables that etcd does not have.
const OWN_STATE: [&str; 6] = [
    "events",
    "rules",
    "probe_strategy",
    "appends_no_op",
    "all_vote",
    STAGE,
];
/// The variable that holds the stage of the Ready loop that runs in this step.
const STAGE: &str = "stage";
/// The methods of `Rules` that return true unless a rule is off.
const RULE_TESTS: [&str; 2] = ["holds", "all_hold"];
/// The variant of `ProbeStrategy` that is etcd's behaviour.
const ETCD_STRATEGY: &str = "TermHint";

/// Code that is folded unless its branch runs.
struct Switch {
    extents: Vec<Extent>,
    branch: Lines,
}

/// What a function's source has in addition to etcd's.
pub(crate) struct Folds {
    origin: Origin,
    tokens: Vec<Token>,
    /// The statements that are always folded, and the frame of a `match stage`.
    statements: Vec<Extent>,
    switches: Vec<Switch>,
    /// The places of Raftglass's expressions in lines that also have etcd's code.
    extras: Vec<u32>,
}

impl Folds {
    /// Analyzes a function's body. `own_functions` are those that the attribute names.
    pub(crate) fn find(origin: Origin, body: &Block, own_functions: &[Ident]) -> syn::Result<Self> {
        let tokens = tokens::flatten(body);
        let is_called = |name: &&Ident| tokens.iter().any(|token| **name == token.text);
        if let Some(name) = own_functions.iter().find(|name| !is_called(name)) {
            let text = "the function does not use this; remove it from `fold`";
            return Err(syn::Error::new(name.span(), text));
        }
        let mut finder = Finder {
            folds: Folds {
                origin,
                tokens,
                statements: Vec::new(),
                switches: Vec::new(),
                extras: Vec::new(),
            },
            own_functions,
            own_variables: Vec::new(),
            lets: Vec::new(),
            error: None,
        };
        finder.visit_block_mut(&mut body.clone());
        // Going backwards also finds a `let` that only a folded `let` reads.
        for local in finder.lets.iter().rev() {
            if finder.folds.only_folded_code_reads(local) {
                finder.folds.statements.push(Extent::of(local));
            }
        }
        finder.error.map_or(Ok(finder.folds), Err)
    }

    /// Returns whether a statement is folded in every call.
    pub(crate) fn contains(&self, statement: &Stmt) -> bool {
        self.statements.contains(&Extent::of(statement))
    }

    /// Returns the lines that are folded in at least some calls.
    pub(crate) fn foldable_lines(&self) -> Lines {
        let switches = self.switches.iter().map(|it| self.lines(&it.extents));
        switches.fold(self.lines(&self.statements), |all, lines| all | lines)
    }

    /// Returns the constant of type `probe::Syntax` that has the folds and these other facts.
    pub(crate) fn to_syntax(&self, is_lookup: bool, assignments: &[(u32, String)]) -> TokenStream {
        let assignments = assignments
            .iter()
            .map(|(line, target)| quote!((#line, #target)));
        let (folded, extras) = (self.lines(&self.statements), &self.extras);
        let switches = self.switches.iter().map(|switch| {
            let (lines, branch) = (self.lines(&switch.extents), switch.branch);
            quote!((#lines, #branch))
        });
        quote!(__probe::Syntax {
            is_lookup: #is_lookup,
            folded: #folded,
            switches: &[#(#switches),*],
            extras: &[#(#extras),*],
            assignments: &[#(#assignments),*],
        })
    }

    /// Returns the lines within `extents` that have no other code.
    fn lines(&self, extents: &[Extent]) -> Lines {
        let is_outside = |token: &&Token| !extents.iter().any(|extent| extent.contains(token));
        let bit = |line: u32| 1 << (line - self.origin.first_line);
        let union = |all: Lines, line| all | bit(line);
        let outside = self.tokens.iter().filter(is_outside).map(Token::line);
        extents.iter().flat_map(Extent::lines).fold(0, union) & !outside.fold(0, union)
    }

    fn only_folded_code_reads(&self, local: &Local) -> bool {
        let extent = Extent::of(local);
        let later = &self.tokens[self.tokens.partition_point(|it| !extent.precedes(it))..];
        let names = bound_names(&local.pat);
        let reads = Vec::from_iter(names.iter().flat_map(|name| tokens::reads(later, name)));
        let is_folded = |token: &&Token| self.statements.iter().any(|it| it.contains(token));
        !reads.is_empty() && reads.iter().all(is_folded)
    }
}

/// Visits a body. It changes nothing, but `VisitMut` is the only visitor that this crate compiles.
struct Finder<'a> {
    folds: Folds,
    own_functions: &'a [Ident],
    /// The variables that hold the value of one of Raftglass's expressions.
    own_variables: Vec<Ident>,
    /// The `let` statements that could be folded because they have no effect.
    lets: Vec<Local>,
    error: Option<syn::Error>,
}

impl Finder<'_> {
    /// Returns whether etcd has no counterpart of an expression.
    fn is_own(&self, expression: &Expr) -> bool {
        let is_state = |name: &Ident| OWN_STATE.iter().any(|own| name == own);
        match expression {
            Expr::Path(path) => path.path.get_ident().is_some_and(|name| {
                is_state(name)
                    || self.own_variables.contains(name)
                    || self.own_functions.contains(name)
            }),
            Expr::Field(field) => matches!(&field.member, Member::Named(name) if is_state(name)),
            Expr::MethodCall(call) => {
                self.own_functions.contains(&call.method) || self.is_own(&call.receiver)
            }
            Expr::Call(call) => self.calls_own_function(expression) || self.is_own(&call.func),
            Expr::Unary(unary) => self.is_own(&unary.expr),
            Expr::Reference(reference) => self.is_own(&reference.expr),
            _ => false,
        }
    }

    fn calls_own_function(&self, expression: &Expr) -> bool {
        callee(expression).is_some_and(|name| self.own_functions.contains(name))
    }

    fn add_extra(&mut self, node: &impl ToTokens) {
        self.folds.extras.push(self.folds.origin.place(node));
    }

    /// Folds everything in a `match stage` but the statements of its arms. An arm for a stage that
    /// the attribute names is folded as a whole, unless it runs.
    fn fold_stage_match(&mut self, choice: &ExprMatch) {
        self.fold_ends(choice.match_token.span, choice.brace_token);
        for arm in &choice.arms {
            let Expr::Block(body) = &*arm.body else {
                let text = "write the arm of a stage as a block, so that its pattern can be folded";
                self.error = Some(syn::Error::new_spanned(arm, text));
                continue;
            };
            let pattern = without_guard(&arm.pat);
            self.fold_ends(pattern.span(), body.block.brace_token);
            if matches!(pattern, Pat::Ident(it) if self.own_functions.contains(&it.ident)) {
                self.add_switch(vec![Extent::of(arm)], arm);
            }
        }
    }

    /// Folds the code from `start` to the opening brace, and the closing brace.
    fn fold_ends(&mut self, start: Span, Brace { span }: Brace) {
        let head = Extent::between(start, span.open());
        let tail = Extent::between(span.close(), span.close());
        self.folds.statements.extend([head, tail]);
    }

    fn add_switch(&mut self, extents: Vec<Extent>, branch: &impl ToTokens) {
        let branch = self.folds.origin.lines(branch);
        self.folds.switches.push(Switch { extents, branch });
    }
}

impl VisitMut for Finder<'_> {
    fn visit_stmt_mut(&mut self, statement: &mut Stmt) {
        match &*statement {
            Stmt::Expr(Expr::MethodCall(call), Some(_))
                if call.method == "push" && self.is_own(&call.receiver) =>
            {
                let mut arguments = call.args.iter();
                let checked = arguments.try_for_each(|it| read_only::check(it, self.own_functions));
                self.error = self.error.take().or(checked.err());
                self.folds.statements.push(Extent::of(statement));
            }
            Stmt::Expr(call, Some(_)) if self.calls_own_function(call) => {
                self.folds.statements.push(Extent::of(statement));
            }
            _ => visit_mut::visit_stmt_mut(self, statement),
        }
    }

    fn visit_local_mut(&mut self, local: &mut Local) {
        visit_mut::visit_local_mut(self, local);
        let Some(init) = local.init.as_ref().filter(|init| init.diverge.is_none()) else {
            return;
        };
        if let Pat::Ident(variable) = &local.pat
            && tests_rule(without_negation(&init.expr))
        {
            self.own_variables.push(variable.ident.clone());
        }
        if read_only::check(&init.expr, self.own_functions).is_ok() {
            self.lets.push(local.clone());
        }
    }

    fn visit_expr_if_mut(&mut self, branch: &mut ExprIf) {
        let braces = branch.then_branch.brace_token.span;
        let head = Extent::between(branch.if_token.span, braces.open());
        match &branch.else_branch {
            Some((keyword, otherwise)) if tests_rule(&branch.cond) => {
                let tail = Extent::starting_at(braces.close(), otherwise);
                self.add_switch(vec![head, tail], &quote!(#keyword #otherwise));
            }
            None if needs_disabled_rule(&branch.cond) || self.calls_own_function(&branch.cond) => {
                let statements = &branch.then_branch.stmts;
                self.add_switch(vec![Extent::of(branch)], &quote!(#(#statements)*));
            }
            _ => {}
        }
        visit_mut::visit_expr_if_mut(self, branch);
    }

    fn visit_expr_match_mut(&mut self, choice: &mut ExprMatch) {
        if matches!(&*choice.expr, Expr::Path(it) if it.path.is_ident(STAGE)) {
            self.fold_stage_match(choice);
        }
        visit_mut::visit_expr_match_mut(self, choice);
    }

    fn visit_arm_mut(&mut self, arm: &mut Arm) {
        let pattern = without_guard(&arm.pat);
        if let Some(strategy) = strategy(pattern) {
            if strategy != ETCD_STRATEGY {
                self.add_switch(vec![Extent::of(arm)], arm);
            }
            self.add_extra(pattern);
        }
        visit_mut::visit_arm_mut(self, arm);
    }

    fn visit_expr_mut(&mut self, expression: &mut Expr) {
        if self.is_own(expression) {
            self.add_extra(expression);
        } else {
            visit_mut::visit_expr_mut(self, expression);
        }
    }
}

fn tests_rule(condition: &Expr) -> bool {
    matches!(condition, Expr::MethodCall(call) if RULE_TESTS.iter().any(|it| call.method == it))
}

fn without_negation(condition: &Expr) -> &Expr {
    match condition {
        Expr::Unary(unary) if matches!(unary.op, UnOp::Not(_)) => &unary.expr,
        other => other,
    }
}

/// Returns whether a condition can hold only if a rule is off.
fn needs_disabled_rule(condition: &Expr) -> bool {
    match condition {
        Expr::Unary(_) => tests_rule(without_negation(condition)),
        Expr::Binary(both) if matches!(both.op, BinOp::And(_)) => {
            needs_disabled_rule(&both.left) || needs_disabled_rule(&both.right)
        }
        _ => false,
    }
}

/// Returns the variant in a pattern such as `ProbeStrategy::Decrement`.
fn strategy(pattern: &Pat) -> Option<&Ident> {
    let Pat::Path(pattern) = pattern else {
        return None;
    };
    let segments = &pattern.path.segments;
    (segments.first()?.ident == "ProbeStrategy").then_some(&segments.last()?.ident)
}
