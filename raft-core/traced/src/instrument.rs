//! Rewrites a function's body so that it marks the lines that run and notes values.

use crate::branches::Branches;
use crate::fold::{Folds, callee};
use crate::site::{Lines, NoteKind, Origin, Unit, line_of};
use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::spanned::Spanned;
use syn::visit_mut::{self, VisitMut};
use syn::{
    Arm, BinOp, Block, Expr, ExprBinary, ExprBlock, ExprForLoop, ExprIf, ExprWhile, Ident, Item,
    Local, LocalInit, Member, Pat, PatGuard, Stmt, Type, UnOp, parse_quote,
};

/// Returns the statement that notes `value`. It compiles to nothing unless the value's type
/// implements `ToValue`.
pub(crate) fn note(site: u32, value: &impl ToTokens) -> TokenStream {
    quote!(if __recording { (&__probe::Probe(&#value)).note(#site); })
}

/// The state of the rewrite of one function.
pub(crate) struct Instrumenter<'a> {
    origin: Origin,
    folds: &'a Folds,
    /// The place of the call whose receiver or arguments are being rewritten.
    enclosing_call: Option<u32>,
    /// The lines of the current statement that belong to parts which might not run.
    conditional: Lines,
    /// The line and the target of each noted assignment so far.
    pub(crate) assignments: Vec<(u32, String)>,
    pub(crate) branches: Branches,
}

impl<'a> Instrumenter<'a> {
    pub(crate) fn new(origin: Origin, folds: &'a Folds) -> Self {
        Self {
            origin,
            folds,
            enclosing_call: None,
            conditional: 0,
            assignments: Vec::new(),
            branches: Branches::new(origin, folds.foldable_lines()),
        }
    }

    /// Rewrites the body, and returns its lines that belong to no statement: the outer braces.
    pub(crate) fn instrument_body(&mut self, body: &mut Block) -> Lines {
        let lines = self.origin.lines(body);
        self.visit_block_mut(body);
        lines & !self.conditional
    }

    /// Returns the statements that note every name that `pattern` binds.
    pub(crate) fn note_names(
        &self,
        kind: NoteKind,
        pattern: &Pat,
        declared: Option<&Type>,
    ) -> TokenStream {
        let unit = |name| match (pattern, declared) {
            (Pat::Type(typed), _) if matches!(*typed.pat, Pat::Ident(_)) => {
                Unit::from_type(&typed.ty)
            }
            (Pat::Ident(_), Some(declared)) => Unit::from_type(declared),
            _ => Unit::from_name(name),
        };
        let names = bound_names(pattern);
        let note_name = |name| note(self.origin.site(kind, unit(name), name), name);
        names.iter().map(note_name).collect()
    }

    /// Returns the statements that note the names bound by the `let`s in a condition.
    fn note_condition_names(&self, condition: &Expr) -> TokenStream {
        let note_pattern = |pattern| self.note_names(NoteKind::Binding, pattern, None);
        let patterns = let_patterns(condition).into_iter();
        patterns.map(note_pattern).collect()
    }

    /// Makes a condition note its outcome at `keyword`. Leaves a condition with a `let` as it is,
    /// because the `let` cannot move into a block.
    fn note_outcome(&self, keyword: &impl ToTokens, condition: &mut Expr) {
        if let_patterns(condition).is_empty() {
            let site = self.origin.site(NoteKind::Condition, Unit::Number, keyword);
            let outcome = note(site, &quote!(__holds));
            *condition = parse_quote!({ let __holds: bool = #condition; #outcome __holds });
        }
    }

    /// Rewrites a part that might not run, by calling `rewrite`. Returns the statement that marks
    /// those of the part's `lines` that run whenever it does. Its first line always counts.
    fn rewrite_part(&mut self, lines: Lines, rewrite: impl FnOnce(&mut Self)) -> Stmt {
        let outer = std::mem::take(&mut self.conditional);
        rewrite(self);
        let first_line = lines.isolate_lowest_one();
        let own = (lines & !self.conditional) | first_line;
        self.conditional = outer | lines;
        parse_quote!(__lines |= #own;)
    }

    /// Lists a block as a branch, and returns the statement that marks it as taken.
    fn add_branch(&mut self, block: &Block) -> TokenStream {
        let head = block.brace_token.span.open();
        self.branches.add(head, self.origin.lines(block))
    }

    /// Rewrites `a && b` or `a || b`. If `b` has lines of its own, a neutral operand before `b`
    /// marks them. Wrapping `b` instead would not work for a `let`.
    fn rewrite_short_circuit(&mut self, binary: &mut ExprBinary) {
        let lines = self.origin.lines(&binary.right) & !self.origin.lines(&binary.left);
        self.visit_expr_mut(&mut binary.left);
        if lines == 0 {
            return self.visit_expr_mut(&mut binary.right);
        }
        let mark = self.rewrite_part(lines, |this| this.visit_expr_mut(&mut binary.right));
        let neutral = matches!(binary.op, BinOp::And(_));
        *binary.left = Expr::Binary(ExprBinary {
            right: parse_quote!({ #mark #neutral }),
            ..binary.clone()
        });
    }

    /// Makes a call report its `place` before it runs. A call among the arguments of another then
    /// reports that of the other. A block would do, except that it drops temporaries too early.
    fn rewrite_call(&mut self, call: &mut Expr, place: u32) {
        let outer = self.enclosing_call.replace(place);
        visit_mut::visit_expr_mut(self, call);
        self.enclosing_call = outer;
        let report = |place| quote!(if __recording { __probe::call_from(#place) });
        let (before, after) = (report(place), outer.map_or(quote!(()), report));
        *call = parse_quote!(__probe::between(#before, #call, #after));
    }

    /// Makes a comparison note its operands, which are evaluated once.
    fn rewrite_comparison(&mut self, comparison: &mut ExprBinary) -> Expr {
        let names = [&comparison.left, &comparison.right].map(|side| place_name(side));
        let is_node = |name: &Ident| Unit::from_name(name) == Unit::Node;
        let unit = if names.into_iter().flatten().any(is_node) {
            Unit::Node
        } else {
            Unit::Number
        };
        visit_mut::visit_expr_binary_mut(self, comparison);
        let ExprBinary {
            left, op, right, ..
        } = comparison;
        let note_part = |kind, value| note(self.origin.site(kind, unit, op), &value);
        let notes = [
            note_part(NoteKind::Operand, quote!(*__left)),
            note_part(NoteKind::Operand, quote!(*__right)),
            note_part(NoteKind::Outcome, quote!(__holds)),
        ];
        parse_quote!(match (&(#left), &(#right)) {
            (__left, __right) => {
                let __holds: bool = *__left #op *__right;
                #(#notes)*
                __holds
            }
        })
    }

    /// Returns `place operator value` with notes of the place before and after, or `None` if
    /// reading the place could have an effect. The value is computed first, as Rust does, because
    /// it may borrow the place.
    fn noted_assignment(
        &mut self,
        place: &Expr,
        operator: TokenStream,
        value: &Expr,
    ) -> Option<Expr> {
        let unit = Unit::from_name(place_name(place)?);
        let target = place.to_token_stream().to_string().replace(' ', "");
        self.assignments.push((line_of(place.span()), target));
        let note_place = |kind| note(self.origin.site(kind, unit, place), place);
        let (before, after) = (note_place(NoteKind::Before), note_place(NoteKind::After));
        Some(parse_quote!({ let __value = #value; #before #place #operator __value; #after }))
    }
}

impl VisitMut for Instrumenter<'_> {
    fn visit_block_mut(&mut self, block: &mut Block) {
        for mut statement in std::mem::take(&mut block.stmts) {
            let lines = self.origin.lines(&statement);
            if self.folds.contains(&statement) {
                // Nobody sees these lines, so their lookups must not appear as calls.
                let set =
                    |on: bool| as_statement(quote!(if __recording { __probe::set_recording(#on) }));
                let mark = self.rewrite_part(lines, |_| {});
                block.stmts.extend([mark, set(false), statement, set(true)]);
                continue;
            }
            let names = match &statement {
                Stmt::Local(local) if is_worth_noting(local) => {
                    Some(self.note_names(NoteKind::Binding, &local.pat, None))
                }
                _ => None,
            };
            let mark = self.rewrite_part(lines, |this| this.visit_stmt_mut(&mut statement));
            block.stmts.extend([mark, statement]);
            block.stmts.extend(names.map(as_statement));
        }
    }

    fn visit_arm_mut(&mut self, arm: &mut Arm) {
        let lines = self.origin.lines(arm);
        let mut taken = self.branches.add(arm.fat_arrow_token.spans[0], lines);
        taken.extend(self.note_names(NoteKind::Binding, without_guard(&arm.pat), None));
        let mark = self.rewrite_part(lines, |this| {
            if let Pat::Guard(PatGuard {
                if_token, guard, ..
            }) = &mut arm.pat
            {
                this.visit_expr_mut(guard);
                this.note_outcome(if_token, guard);
            }
            this.visit_expr_mut(&mut arm.body);
        });
        *arm.body = block(vec![mark, as_statement(taken)], Some(&arm.body));
    }

    fn visit_local_init_mut(&mut self, init: &mut LocalInit) {
        self.visit_expr_mut(&mut init.expr);
        if let Some((_, otherwise)) = &mut init.diverge
            && let Expr::Block(otherwise) = &mut **otherwise
        {
            let taken = self.add_branch(&otherwise.block);
            self.visit_block_mut(&mut otherwise.block);
            otherwise.block.stmts.insert(0, as_statement(taken));
        }
    }

    /// Notes the outcome in the branches, which also works for `if let`.
    fn visit_expr_if_mut(&mut self, branch: &mut ExprIf) {
        let keyword = branch.if_token;
        let site = self
            .origin
            .site(NoteKind::Condition, Unit::Number, &keyword);
        let mut taken = note(site, &true);
        taken.extend(self.note_condition_names(&branch.cond));
        taken.extend(self.add_branch(&branch.then_branch));
        self.visit_expr_mut(&mut branch.cond);
        self.visit_block_mut(&mut branch.then_branch);
        branch.then_branch.stmts.insert(0, as_statement(taken));
        let mut not_taken = vec![as_statement(note(site, &false))];
        let mut otherwise = branch.else_branch.take().map(|(_, otherwise)| *otherwise);
        if let Some(otherwise) = &mut otherwise {
            // The branches of an `else if` are those of its `if`.
            if let Expr::Block(last) = otherwise {
                not_taken.push(as_statement(self.add_branch(&last.block)));
            }
            let lines = self.origin.lines(otherwise);
            not_taken.push(self.rewrite_part(lines, |this| this.visit_expr_mut(otherwise)));
        }
        let otherwise = Box::new(block(not_taken, otherwise.as_ref()));
        branch.else_branch = Some((Default::default(), otherwise));
    }

    fn visit_expr_while_mut(&mut self, repeat: &mut ExprWhile) {
        let names = self.note_condition_names(&repeat.cond);
        visit_mut::visit_expr_while_mut(self, repeat);
        self.note_outcome(&repeat.while_token, &mut repeat.cond);
        repeat.body.stmts.insert(0, as_statement(names));
    }

    fn visit_expr_for_loop_mut(&mut self, repeat: &mut ExprForLoop) {
        let names = self.note_names(NoteKind::Binding, &repeat.pat, None);
        visit_mut::visit_expr_for_loop_mut(self, repeat);
        repeat.body.stmts.insert(0, as_statement(names));
    }

    fn visit_expr_mut(&mut self, expression: &mut Expr) {
        if let Some(name) = callee(expression) {
            let place = self.origin.place(name);
            return self.rewrite_call(expression, place);
        }
        match expression {
            // A closure may run after the call has returned, and a constant at compile time.
            Expr::Closure(_) | Expr::Const(_) => {
                let lines = self.origin.lines(expression);
                return self.conditional |= lines & !(lines.isolate_lowest_one());
            }
            Expr::Binary(binary) if matches!(binary.op, BinOp::And(_) | BinOp::Or(_)) => {
                return self.rewrite_short_circuit(binary);
            }
            Expr::Binary(binary) if is_comparison(binary.op) => {
                return *expression = self.rewrite_comparison(binary);
            }
            _ => visit_mut::visit_expr_mut(self, expression),
        }
        let noted = match &*expression {
            // A plain variable is left out, because it might have no value yet.
            Expr::Assign(assign) if !matches!(*assign.left, Expr::Path(_)) => {
                self.noted_assignment(&assign.left, quote!(=), &assign.right)
            }
            Expr::Binary(binary) if is_compound_assignment(binary.op) => {
                self.noted_assignment(&binary.left, binary.op.to_token_stream(), &binary.right)
            }
            _ => None,
        };
        if let Some(noted) = noted {
            *expression = noted;
        }
    }

    /// Leaves nested functions and constants alone, because they cannot see the call's variables.
    fn visit_item_mut(&mut self, _: &mut Item) {}
}

/// Returns the pattern of a `match` arm without its `if` guard.
pub(crate) fn without_guard(pattern: &Pat) -> &Pat {
    match pattern {
        Pat::Guard(guarded) => &guarded.pat,
        _ => pattern,
    }
}

/// Returns the names that a pattern binds.
pub(crate) fn bound_names(pattern: &Pat) -> Vec<Ident> {
    let mut names = BoundNames(Vec::new());
    names.visit_pat_mut(&mut pattern.clone());
    names.0
}

struct BoundNames(Vec<Ident>);

impl VisitMut for BoundNames {
    fn visit_pat_ident_mut(&mut self, pattern: &mut syn::PatIdent) {
        // `None`, constants and imported variants also parse as names.
        let name = pattern.ident.to_string();
        if name.trim_start_matches('_').starts_with(char::is_lowercase) {
            self.0.push(pattern.ident.clone());
        }
    }

    /// All alternatives bind the same names.
    fn visit_pat_or_mut(&mut self, pattern: &mut syn::PatOr) {
        self.visit_pat_mut(&mut pattern.cases[0]);
    }
}

fn as_statement(statements: TokenStream) -> Stmt {
    parse_quote!({ #statements };)
}

/// Returns a block that runs `statements` and then evaluates to `value`.
fn block(mut statements: Vec<Stmt>, value: Option<&Expr>) -> Expr {
    statements.extend(value.map(|value| Stmt::Expr(value.clone(), None)));
    let mut block: ExprBlock = parse_quote!({});
    block.block.stmts = statements;
    Expr::Block(block)
}

/// Returns the patterns of the `let`s in a condition, which may be a chain of `&&`.
fn let_patterns(condition: &Expr) -> Vec<&Pat> {
    match condition {
        Expr::Let(binding) => vec![&binding.pat],
        Expr::Binary(chain) => [let_patterns(&chain.left), let_patterns(&chain.right)].concat(),
        _ => Vec::new(),
    }
}

/// Returns whether a `let` has a value that the source does not already show. The type of a
/// literal, `None` or `Vec::new()` is also unknown at this point, so a note might not compile. A
/// `let` with an attribute might not be compiled at all.
fn is_worth_noting(local: &Local) -> bool {
    let is_trivial = |value: &Expr| match value {
        Expr::Lit(_) => true,
        Expr::Path(value) => value.path.is_ident("None"),
        Expr::Call(call) => call.args.is_empty(),
        _ => false,
    };
    let init = local.init.as_ref();
    local.attrs.is_empty() && init.is_some_and(|init| !is_trivial(&init.expr))
}

fn is_comparison(operator: BinOp) -> bool {
    use BinOp::{Eq, Ge, Gt, Le, Lt, Ne};
    matches!(operator, Eq(_) | Ne(_) | Lt(_) | Le(_) | Gt(_) | Ge(_))
}

pub(crate) fn is_compound_assignment(operator: BinOp) -> bool {
    use BinOp::{AddAssign, BitAndAssign, BitOrAssign, DivAssign, MulAssign, SubAssign};
    matches!(
        operator,
        AddAssign(_)
            | SubAssign(_)
            | MulAssign(_)
            | DivAssign(_)
            | BitOrAssign(_)
            | BitAndAssign(_)
    )
}

/// Returns the last name in a place such as `a.b.c` or `*a`. Returns `None` for a place that cannot
/// be read again without an effect, such as `a.next().c`.
fn place_name(place: &Expr) -> Option<&Ident> {
    match place {
        Expr::Path(variable) => variable.path.get_ident(),
        Expr::Unary(unary) if matches!(unary.op, UnOp::Deref(_)) => place_name(&unary.expr),
        Expr::Field(field) => match &field.member {
            Member::Named(name) => place_name(&field.base).and(Some(name)),
            Member::Unnamed(_) => place_name(&field.base),
        },
        _ => None,
    }
}
