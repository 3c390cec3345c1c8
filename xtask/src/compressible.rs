//! Rewrites a WebAssembly module so that it compresses better and behaves as before.

use std::{collections::HashMap, convert::Infallible};

use anyhow::Result;
use wasm_encoder::{
    CodeSection, FunctionSection, ImportSection, Module,
    reencode::{self, Reencode},
};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, ImportSectionReader, Operator, Parser,
    Payload, TypeRef,
};

use crate::similar_order::{self, Features};

/// Returns `module` without duplicate functions, with similar functions next to each other and with
/// short import names. Also returns `script`, its JavaScript, with the new names.
pub(crate) fn rewrite(module: &[u8], script: String) -> Result<(Vec<u8>, String)> {
    let (imported, functions) = read_functions(module)?;
    let originals = originals(imported, &functions);
    let kept = Vec::from_iter((0..functions.len()).filter(|&at| originals[at] == at));
    let features = Vec::from_iter(kept.iter().map(|&at| functions[at].features()));
    let order = Vec::from_iter(similar_order::of(&features).iter().map(|&at| kept[at]));
    let places: HashMap<_, _> = order.iter().copied().zip(imported..).collect();
    let own_indexes = originals.iter().map(|original| places[original]);
    let mut rewriter = Rewriter {
        new_indexes: (0..imported).chain(own_indexes).collect(),
        order,
        script,
    };
    let mut rewritten = Module::new();
    rewriter.parse_core_module(&mut rewritten, Parser::new(0), module)?;
    Ok((rewritten.finish(), rewriter.script))
}

/// A function that the module defines.
struct Function {
    type_index: u32,
    /// The locals and instructions, without the operands of calls.
    code: Vec<u8>,
    callees: Vec<u32>,
}

impl Function {
    fn read(module: &[u8], type_index: u32, body: &FunctionBody) -> Result<Self> {
        let mut operators = body.get_operators_reader()?;
        let mut code = module[body.range().start..operators.original_position()].to_vec();
        let mut callees = Vec::new();
        while !operators.eof() {
            let (operator, start) = operators.read_with_offset()?;
            if let Operator::Call { function_index } = operator {
                callees.push(function_index);
                code.push(module[start]);
            } else {
                code.extend(&module[start..operators.original_position()]);
            }
        }
        Ok(Self {
            type_index,
            code,
            callees,
        })
    }

    /// Returns the callees and every eight consecutive bytes of the code.
    fn features(&self) -> Features {
        let pieces = self.code.windows(8).flat_map(<[u8; 8]>::try_from);
        let callees = self.callees.iter().map(|&callee| u64::from(callee));
        let mut features = Vec::from_iter(pieces.map(u64::from_le_bytes).chain(callees));
        features.sort_unstable();
        features.dedup();
        features
    }
}

/// Returns the number of imported functions, and the functions that follow them.
fn read_functions(module: &[u8]) -> Result<(u32, Vec<Function>)> {
    let (mut imported, mut types, mut functions) = (0, Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::FunctionSection(all) => types = all.into_iter().collect::<Result<_, _>>()?,
            Payload::CodeSectionEntry(body) => {
                functions.push(Function::read(module, types[functions.len()], &body)?);
            }
            _ => {}
        }
    }
    Ok((imported, functions))
}

/// Returns, for each function, the position of the first one with the same code and equal callees.
/// It starts by treating all callees as equal, and tells them apart until nothing changes.
fn originals(imported: u32, functions: &[Function]) -> Vec<usize> {
    let mut originals = vec![0; functions.len()];
    loop {
        let identity = |&callee: &u32| match callee.checked_sub(imported) {
            Some(own) => imported as usize + originals[own as usize],
            None => callee as usize,
        };
        let mut firsts = HashMap::new();
        let refined = Vec::from_iter(functions.iter().enumerate().map(|(at, function)| {
            let callees = Vec::from_iter(function.callees.iter().map(identity));
            let key = (function.type_index, &function.code, callees);
            *firsts.entry(key).or_insert(at)
        }));
        if refined == originals {
            return originals;
        }
        originals = refined;
    }
}

struct Rewriter {
    /// The old positions of the functions that remain, in their new order.
    order: Vec<usize>,
    /// The new index of each function, by its old index.
    new_indexes: Vec<u32>,
    script: String,
}

impl Reencode for Rewriter {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, reencode::Error> {
        Ok(self.new_indexes[old as usize])
    }

    /// Each original name has 16 random digits, which do not compress and appear in both files.
    fn parse_import_section(
        &mut self,
        section: &mut ImportSection,
        imports: ImportSectionReader,
    ) -> Result<(), reencode::Error> {
        for (number, import) in imports.into_imports().enumerate() {
            let import = import?;
            let short = format!("i{number}");
            self.script = self.script.replace(import.name, &short);
            self.script = self.script.replace(import.module, "i");
            section.import("i", &short, self.entity_type(import.ty)?);
        }
        Ok(())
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
    use super::*;

    #[test]
    fn functions_are_duplicates_only_if_all_that_they_reach_is_equal() {
        let function = |type_index, code: u8, callees: &[u32]| Function {
            type_index,
            code: vec![code],
            callees: callees.to_vec(),
        };
        // Indexes 0 and 1 are imports, so the first function has index 2.
        let functions = [
            function(0, 1, &[0]),
            function(0, 1, &[0]),
            function(0, 1, &[1]),
            function(1, 1, &[0]),
            function(0, 2, &[2]),
            function(0, 2, &[3]),
            function(0, 2, &[4]),
            function(0, 3, &[6]),
            function(0, 3, &[8]),
        ];
        assert_eq!(originals(2, &functions), [0, 0, 2, 3, 4, 4, 6, 7, 8]);
    }
}
