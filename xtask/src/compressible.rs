//! Merges and reorders the functions of a WebAssembly module, so that it compresses better and
//! behaves as before.

use std::{collections::HashMap, convert::Infallible};

use anyhow::{Context, Result};
use wasm_encoder::{
    CodeSection, FunctionSection, MemArg, Module,
    reencode::{self, Reencode},
};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

use crate::{
    similar_order::{self, Features},
    uniform_frames,
};

/// Returns `module` with uniform frames, without duplicate functions, and with similar functions
/// next to each other.
pub(crate) fn rewrite(module: &[u8]) -> Result<Vec<u8>> {
    let mut module = uniform_frames::rewrite(module)?;
    // Merging two functions can make their callers identical too.
    while let Some(merged) = merge_identical(&module)? {
        module = merged;
    }
    // Reordering changes the indexes in calls, so a second pass finds more similar functions.
    let rewritten = reorder(&reorder(&module)?)?;
    wasmparser::validate(&rewritten).context("the rewritten module is invalid")?;
    Ok(rewritten)
}

/// Keeps the first of all functions that have the same type and code. Returns `None` if there are
/// no such functions. Function pointers stay distinct, because each keeps its slot in the table.
fn merge_identical(module: &[u8]) -> Result<Option<Vec<u8>>> {
    let (imported, functions) = read_functions(module)?;
    let (mut order, mut new_positions) = (Vec::new(), HashMap::new());
    let mut new_indexes = Vec::from_iter((0..).take(imported));
    for (old, function) in functions.iter().enumerate() {
        let new = *new_positions.entry(function).or_insert_with(|| {
            order.push(old);
            order.len() - 1
        });
        new_indexes.push(u32::try_from(imported + new)?);
    }
    let has_duplicates = order.len() < functions.len();
    has_duplicates.then(|| Rewriter { order, new_indexes }.apply(module)).transpose()
}

fn reorder(module: &[u8]) -> Result<Vec<u8>> {
    let (imported, functions) = read_functions(module)?;
    let order = similar_order::of(&Vec::from_iter(functions.iter().map(|it| features(it.code))));
    let mut new_indexes = Vec::from_iter((0..).take(imported + order.len()));
    for (new, old) in order.iter().enumerate() {
        new_indexes[imported + old] = u32::try_from(imported + new)?;
    }
    Rewriter { order, new_indexes }.apply(module)
}

#[derive(PartialEq, Eq, Hash)]
struct Definition<'a> {
    type_index: u32,
    code: &'a [u8],
}

/// Returns the number of imported functions, and the functions that follow them.
fn read_functions(module: &[u8]) -> Result<(usize, Vec<Definition<'_>>)> {
    let (mut imported, mut types, mut functions) = (0, Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::FunctionSection(section) => {
                types = section.into_iter().collect::<Result<_, _>>()?;
            }
            Payload::CodeSectionEntry(body) => {
                let type_index = types[functions.len()];
                functions.push(Definition { type_index, code: body.as_bytes() });
            }
            _ => {}
        }
    }
    Ok((imported, functions))
}

/// Returns every six consecutive bytes of `code`. That length gives the smallest module.
fn features(code: &[u8]) -> Features {
    let as_number = |&[a, b, c, d, e, f]: &[u8; 6]| u64::from_le_bytes([a, b, c, d, e, f, 0, 0]);
    let mut features = Vec::from_iter(code.array_windows().map(as_number));
    features.sort_unstable();
    features.dedup();
    features
}

struct Rewriter {
    /// The old positions of the functions to keep, in their new order.
    order: Vec<usize>,
    /// The new index of each function, by its old index.
    new_indexes: Vec<u32>,
}

impl Rewriter {
    fn apply(mut self, module: &[u8]) -> Result<Vec<u8>> {
        let mut rewritten = Module::new();
        self.parse_core_module(&mut rewritten, Parser::new(0), module)?;
        Ok(rewritten.finish())
    }
}

impl Reencode for Rewriter {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, reencode::Error> {
        Ok(self.new_indexes[old as usize])
    }

    /// An alignment is only a hint, which browsers ignore. Without it, more instructions are equal.
    fn mem_arg(&mut self, arg: wasmparser::MemArg) -> Result<MemArg, reencode::Error> {
        Ok(MemArg { align: 0, ..reencode::utils::mem_arg(self, arg)? })
    }

    fn parse_function_section(
        &mut self,
        section: &mut FunctionSection,
        types: FunctionSectionReader,
    ) -> Result<(), reencode::Error> {
        let types = types.into_iter().collect::<Result<Vec<_>, _>>()?;
        for &old in &self.order {
            section.function(types[old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        section: &mut CodeSection,
        bodies: CodeSectionReader,
    ) -> Result<(), reencode::Error> {
        let bodies = bodies.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(section, bodies[old].clone())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{
        EntityType, ExportKind, ExportSection, Function, ImportSection, TypeSection, ValType,
    };

    use super::*;

    /// A function's type, the function that it calls, and a constant in its code.
    type Caller = (u32, u32, i64);

    /// Returns a module that has one import and then `callers`, and exports the function `main`.
    fn module(main: u32, callers: &[Caller]) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        types.ty().function([], [ValType::I64]);
        let mut imports = ImportSection::new();
        imports.import("host", "log", EntityType::Function(0));
        let (mut functions, mut code) = (FunctionSection::new(), CodeSection::new());
        for &(ty, callee, constant) in callers {
            let mut body = Function::new([]);
            let mut instructions = body.instructions();
            instructions.i64_const(constant).call(callee).return_().end();
            functions.function(ty);
            code.function(&body);
        }
        let mut exports = ExportSection::new();
        exports.export("main", ExportKind::Func, main);
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&functions);
        module.section(&exports).section(&code);
        module.finish()
    }

    #[test]
    fn similar_functions_become_neighbours_and_references_follow_them() -> Result<()> {
        let rewritten = rewrite(&module(1, &[(1, 3, i64::MAX), (0, 0, 7), (1, 2, i64::MAX)]))?;
        assert_eq!(rewritten, module(1, &[(1, 2, i64::MAX), (1, 3, i64::MAX), (0, 0, 7)]));
        Ok(())
    }

    #[test]
    fn identical_functions_are_merged_and_then_their_callers() -> Result<()> {
        let rewritten = rewrite(&module(4, &[(0, 0, 7), (0, 0, 7), (0, 1, 9), (0, 2, 9)]))?;
        assert_eq!(rewritten, module(2, &[(0, 0, 7), (0, 1, 9)]));
        Ok(())
    }

    #[test]
    fn the_same_code_with_a_different_type_is_not_merged() -> Result<()> {
        assert_eq!(merge_identical(&module(2, &[(0, 0, 7), (1, 0, 7)]))?, None);
        Ok(())
    }
}
