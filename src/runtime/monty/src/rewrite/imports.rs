//! Rewrites imports into calls to the runtime's module loader.

use super::Rewriter;
use crate::{modules, rejection::Rejection};
use ruff_python_ast::{Alias, StmtImportFrom};

/// Where a module comes from.
enum Origin {
    Monty,
    Library(&'static str),
    Missing,
}

impl Rewriter<'_> {
    /// Prints `import NAME`, and returns the variable that it binds.
    pub(super) fn import(&mut self, alias: &Alias) -> String {
        let package = alias.name.split('.').next().unwrap_or_default();
        let variable = alias.asname.as_ref().map_or(package, |name| name.as_str());
        if self.is_own(&alias.name) {
            let module = self.own_module(0, &alias.name);
            let bound = self.own_module(0, if alias.asname.is_some() { &alias.name } else { package });
            self.emit(&format!("{module};{variable}={bound}"));
            return variable.to_owned();
        }
        match self.origin(&alias.name) {
            Origin::Monty => self.emit(&format!("import {} as {variable}", alias.name)),
            Origin::Library(name) => {
                let import = self.helper("_ot_import");
                self.uses.modules.insert(name);
                match modules::find(package).filter(|package| alias.asname.is_none() && *package != name) {
                    Some(package) => {
                        self.uses.modules.insert(package);
                        let attribute = name.replacen(package, variable, 1);
                        self.emit(&format!("{variable}={import}('{package}');{attribute}={import}('{name}')"));
                    }
                    None => self.emit(&format!("{variable}={import}('{name}')")),
                }
            }
            Origin::Missing => self.missing_module(alias, &alias.name),
        }
        variable.to_owned()
    }

    /// Prints `from MODULE import NAME`.
    pub(super) fn import_from(&mut self, import: &StmtImportFrom, alias: &Alias) {
        let module = import.module.as_ref().map_or("", |module| module.as_str());
        let (name, variable) = (alias.name.as_str(), alias.asname.as_ref().unwrap_or(&alias.name));
        if module == "__future__" || (!self.is_program() && matches!(module, "typing" | "collections.abc")) {
            return;
        }
        if self.is_program() && (import.level > 0 || self.is_own(module)) {
            let module = self.own_module(import.level, module);
            return self.import_own(&module, alias);
        }
        if import.level > 0 {
            return self.refuse(import, "a relative import");
        }
        if name == "*" && modules::exists(module) {
            return self.refuse(import, "'import *' from a built-in module");
        }
        if let Origin::Library(submodule) = self.origin(&format!("{module}.{name}")) {
            let import = self.helper("_ot_import");
            self.uses.modules.insert(submodule);
            return self.emit(&format!("{variable}={import}('{submodule}')"));
        }
        match self.origin(module) {
            Origin::Monty => self.emit(&format!("from {module} import {name} as {variable}")),
            Origin::Library(module) => {
                let import = self.helper("_ot_from");
                self.uses.modules.insert(module);
                self.uses.attributes.insert(name.to_owned());
                self.emit(&format!("{variable}={import}('{module}','{name}')"));
            }
            Origin::Missing => self.missing_module(alias, module),
        }
    }

    fn is_own(&self, module: &str) -> bool {
        self.shared.own_modules.contains(module.split('.').next().unwrap_or_default())
    }

    /// The expression for the name of the current package.
    pub(super) fn package(&mut self) -> String {
        if self.imported_path.is_some() { "__package__".to_owned() } else { self.state("package") }
    }

    /// The expression that imports one of the program's own modules. `level` counts the dots before its name.
    fn own_module(&mut self, level: u32, name: &str) -> String {
        self.uses.own_modules.extend(name.split('.').map(str::to_owned));
        match level {
            0 => format!("{}('{name}')", self.helper("_ot_module")),
            _ => format!("{}({},{level},'{name}')", self.helper("_ot_relative"), self.package()),
        }
    }

    fn import_own(&mut self, module: &str, alias: &Alias) {
        let (name, variable) = (alias.name.as_str(), alias.asname.as_ref().unwrap_or(&alias.name));
        if name != "*" {
            self.uses.own_modules.insert(name.to_owned());
            let member = self.helper("_ot_member");
            self.emit(&format!("{variable}={member}({module},'{name}')"));
        } else if self.scope.is_function || self.scope.is_class_body {
            let (line, message) = (self.line(alias), "import * only allowed at module level".to_owned());
            self.rejection.get_or_insert(Rejection::Syntax { line, column: None, message });
        } else {
            // Monty has no `globals()`, so only `exec` can bind a computed name.
            let exports = self.helper("_ot_exports");
            self.emit(&format!("_ot_all={exports}({module})"));
            self.emit("exec(';'.join([f'{_ot_name}=_ot_all[{_ot_name!r}]' for _ot_name in _ot_all]))");
        }
    }

    fn origin(&self, name: &str) -> Origin {
        let is_private = self.is_program() && name.starts_with('_');
        match modules::find(name) {
            _ if is_private => Origin::Missing,
            // The runtime prints through Monty's `sys`.
            Some(name) if name == self.module || (name == "sys" && self.module == modules::RUNTIME) => Origin::Monty,
            Some(name) => Origin::Library(name),
            None if modules::is_native(name) => Origin::Monty,
            None => Origin::Missing,
        }
    }

    fn missing_module(&mut self, alias: &Alias, name: &str) {
        if self.scope.catches_import_error {
            let fail = self.helper("_ot_missing_module");
            self.emit(&format!("{fail}('{name}')"));
        } else if name.split('.').next().is_some_and(modules::exists) {
            self.refuse(alias, &format!("the module '{name}'"));
        } else {
            let (line, file) = (self.line(alias), name.replace('.', "/"));
            let message = format!("the module '{name}' is not supported, and there is no file {file}.py.");
            self.rejection.get_or_insert(Rejection::Refused { line, message });
        }
    }
}
