//! Rewrites functions and classes. Monty has neither inheritance nor method decorators.

use super::{Mode, Rewriter, Scope};
use ruff_python_ast::{Decorator, Expr, ParameterWithDefault, Parameters, Stmt, StmtClassDef, StmtFunctionDef};
use ruff_text_size::Ranged;
use std::mem;

/// Special methods that Monty would never call.
#[rustfmt::skip]
const IGNORED_METHODS: &[&str] = &[
    "__lt__", "__le__", "__gt__", "__ge__", "__ne__", "__getattr__", "__getattribute__", "__setattr__", "__delattr__",
    "__new__", "__del__", "__format__", "__bytes__", "__get__", "__set__", "__set_name__", "__init_subclass__",
    "__class_getitem__", "__missing__", "__reversed__", "__copy__", "__iadd__", "__isub__", "__imul__", "__itruediv__",
    "__ifloordiv__", "__imod__", "__iand__", "__ior__", "__ixor__",
];

/// The name that a function definition or a plain assignment binds.
pub(super) fn defined_name(statement: &Stmt) -> Option<&str> {
    let target = match statement {
        Stmt::FunctionDef(function) => return Some(function.name.as_str()),
        Stmt::Assign(assign) if assign.targets.len() == 1 => &assign.targets[0],
        Stmt::AnnAssign(assign) if assign.value.is_some() => &assign.target,
        _ => return None,
    };
    target.as_name_expr().map(|name| name.id.as_str())
}

/// The last statement of a class body. It lists the members for `_ot_class`, since Monty has no `__dict__`.
pub(crate) fn member_list(names: impl Iterator<Item = impl AsRef<str>>) -> String {
    format!("_ot_names='{}'", names.map(|name| format!("{} ", name.as_ref())).collect::<String>())
}

impl Rewriter<'_> {
    pub(super) fn function(&mut self, function: &StmtFunctionDef) {
        let name = function.name.as_str();
        if function.is_async {
            self.refuse(&function.name, "'async def'");
        }
        let is_method = self.scope.is_class_body;
        if is_method && self.is_program() && IGNORED_METHODS.contains(&name) {
            self.refuse(&function.name, &format!("the special method {name}"));
        }
        let decorators = self.decorators(&function.decorator_list);
        if !is_method {
            decorators.iter().for_each(|decorator| self.emit(&format!("@({decorator})")));
        }
        self.move_to(&function.name);
        let header = format!("def {name}({}):", self.parameters(&function.parameters));
        let first_parameter = function.parameters.iter().next().map(|parameter| parameter.name().to_string());
        let scope = Scope {
            is_function: true,
            class: self.scope.class.clone(),
            receiver: if is_method { first_parameter } else { self.scope.receiver.clone() },
            ..Scope::default()
        };
        let outer = mem::replace(&mut self.scope, scope);
        self.block(&header, |this| {
            if this.is_program() {
                this.emit(&this.new_frame(name));
                if name == "__hash__" {
                    let hash = this.helper("_ot_hash");
                    this.emit(&format!("hash={hash}"));
                }
            }
            this.statements(&function.body);
            if !function.body.last().is_some_and(Stmt::is_return_stmt) {
                this.leave_frame();
            }
        });
        self.scope = outer;
        if is_method && !decorators.is_empty() {
            self.decorate_method(name, &decorators);
        }
    }

    /// Applies decorators by assignment. `@NAME.setter` needs the property that the `def` has just replaced, so that is saved.
    fn decorate_method(&mut self, name: &str, decorators: &[String]) {
        let saved = format!("_ot_property_{name}");
        let value = decorators.iter().rev().fold(name.to_owned(), |value, decorator| {
            let is_setter = decorator.strip_suffix(".setter") == Some(name);
            if is_setter { format!("{saved}.setter({value})") } else { format!("({decorator})({value})") }
        });
        self.emit(&format!("{name}={value}"));
        if self.survey.properties.contains(name) {
            self.emit(&format!("{saved}={name}"));
        }
    }

    /// Prints the statement that restores the caller's position in `_ot_state.at`.
    pub(super) fn leave_frame(&mut self) {
        if self.is_program() {
            self.emit("_ot_state.at=_ot_p[1]");
        }
    }

    fn decorators(&mut self, decorators: &[Decorator]) -> Vec<String> {
        decorators.iter().map(|decorator| self.expression(&decorator.expression)).collect()
    }

    /// The parameter list, without annotations.
    fn parameters(&mut self, parameters: &Parameters) -> String {
        let mut with_defaults = |parameters: &[ParameterWithDefault]| -> String {
            let texts = parameters.iter().map(|parameter| match &parameter.default {
                Some(default) => format!("{}=({}),", parameter.name(), self.expression(default)),
                None => format!("{},", parameter.name()),
            });
            texts.collect()
        };
        let mut text = with_defaults(&parameters.posonlyargs);
        if !text.is_empty() {
            text += "/,";
        }
        text += &with_defaults(&parameters.args);
        match &parameters.vararg {
            Some(rest) => text += &format!("*{},", rest.name),
            None if !parameters.kwonlyargs.is_empty() => text += "*,",
            None => {}
        }
        text += &with_defaults(&parameters.kwonlyargs);
        text.extend(parameters.kwarg.as_ref().map(|rest| format!("**{}", rest.name)));
        text
    }

    pub(super) fn class(&mut self, class: &StmtClassDef) {
        let header = self.class_header(class);
        self.block(&header, |this| {
            this.in_class(class, |this| this.statements(&class.body));
            if this.imported_path.is_some() {
                this.emit("_ot_module=__name__");
            }
            this.emit(&member_list(class.body.iter().filter_map(defined_name)));
        });
    }

    /// Prints a class's decorators, and returns its `class NAME:` line.
    pub(super) fn class_header(&mut self, class: &StmtClassDef) -> String {
        for decorator in self.decorators(&class.decorator_list) {
            self.emit(&format!("@({decorator})"));
        }
        self.move_to(&class.name);
        if !class.keywords().is_empty() {
            self.refuse(&class.name, "a metaclass");
        }
        let base = match class.bases() {
            [] => "None".to_owned(),
            [Expr::Name(base)] if base.id == "object" => "None".to_owned(),
            [base] => self.expression(base),
            // This passes the type of an enumeration's values to `enum`.
            [Expr::Name(values), base]
                if matches!(values.id.as_str(), "str" | "int")
                    && matches!(&self.source[base.range()], "Enum" | "enum.Enum") =>
            {
                self.uses.attributes.insert("_ot_mix".to_owned());
                format!("{}._ot_mix({})", self.expression(base), values.id)
            }
            _ => {
                self.refuse(&class.name, "multiple inheritance");
                String::new()
            }
        };
        if self.mode != Mode::Runtime {
            let decorator = self.helper("_ot_class");
            self.emit(&format!("@{decorator}({base})"));
        }
        format!("class {}:", class.name)
    }

    pub(super) fn in_class(&mut self, class: &StmtClassDef, body: impl FnOnce(&mut Self)) {
        let scope = Scope { is_class_body: true, class: Some(class.name.to_string()), ..Scope::default() };
        let outer = mem::replace(&mut self.scope, scope);
        self.tracked_line = None;
        body(self);
        self.scope = outer;
    }
}
