//! Instruments a module, so that a browser can tell which of its functions have run.
use anyhow::Result;
use walrus::{
    Module,
    ir::{MemArg, StoreKind, Value},
};

/// The name of the exported memory, which `tests/e2e/record-engine.mjs` reads.
const MARKS: &str = "marks";
const PAGE_BYTES: usize = 64 << 10;

/// Adds a memory in which each function sets the byte at its index when it is called.
pub(crate) fn instrument(module: &mut Module) -> Result<()> {
    let pages = module.funcs.iter().count().div_ceil(PAGE_BYTES) as u64;
    let marks = module.memories.add_local(false, false, pages, Some(pages), None);
    module.exports.add(MARKS, marks);
    for (id, function) in module.funcs.iter_local_mut() {
        let mut body = function.builder_mut().func_body();
        body.const_at(0, Value::I32(id.index().try_into()?));
        body.const_at(1, Value::I32(1));
        body.store_at(2, marks, StoreKind::I32_8 { atomic: false }, MemArg { align: 1, offset: 0 });
    }
    Ok(())
}
