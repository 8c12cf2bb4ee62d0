//! Splits a library module into the items that the linker keeps or drops.

use super::{Item, Rewriter, definitions::defined_name};
use ruff_python_ast::{Stmt, StmtClassDef};

impl Rewriter<'_> {
    pub(super) fn items(&mut self, statement: &Stmt) -> Vec<Item> {
        match statement {
            Stmt::Import(import) => {
                let items = import.names.iter().map(|alias| {
                    let name = self.import(alias);
                    Item { name: Some(name), ..self.take_item() }
                });
                items.collect()
            }
            Stmt::ImportFrom(import) => {
                let items = import.names.iter().map(|alias| {
                    self.import_from(import, alias);
                    Item { name: Some(alias.asname.as_ref().unwrap_or(&alias.name).to_string()), ..self.take_item() }
                });
                items.collect()
            }
            Stmt::ClassDef(class) => vec![self.class_item(class)],
            _ => {
                self.statement(statement);
                vec![Item { name: defined_name(statement).map(str::to_owned), ..self.take_item() }]
            }
        }
    }

    fn class_item(&mut self, class: &StmtClassDef) -> Item {
        let header = self.class_header(class);
        self.emit(&header);
        let header = self.take_item();
        let mut members = Vec::new();
        self.indent += 1;
        self.in_class(class, |this| {
            for member in &class.body {
                this.statement(member);
                let defined = defined_name(member).map(str::to_owned);
                // The interpreter uses special methods, and `@dataclass` uses fields, without naming them.
                let is_field = member.is_ann_assign_stmt() && !class.decorator_list.is_empty();
                let name = defined.clone().filter(|name| !name.starts_with("__") && !is_field);
                members.push(Item { name, defines: defined.into_iter().collect(), ..this.take_item() });
            }
        });
        self.indent -= 1;
        Item { name: Some(class.name.to_string()), members: Some(members), ..header }
    }
}
