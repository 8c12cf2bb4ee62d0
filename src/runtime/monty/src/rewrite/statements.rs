//! Rewrites statements.

use super::{Mode, Rewriter, expressions::is_lazy};
use crate::rejection::Rejection;
use ruff_python_ast::{
    AnyNodeRef, ExceptHandler, Expr, Operator, Stmt, StmtAnnAssign, StmtAugAssign, StmtFor, StmtIf, StmtMatch,
    StmtRaise, StmtReturn, StmtTry, StmtWith,
};
use ruff_text_size::Ranged;
use std::mem;

impl Rewriter<'_> {
    pub(super) fn statement(&mut self, statement: &Stmt) {
        self.move_to(statement);
        let line = self.line(statement);
        match statement {
            Stmt::Pass(_) => return,
            Stmt::Expr(unused) if unused.value.is_literal_expr() && !self.is_class_docstring(&unused.value) => return,
            Stmt::FunctionDef(function) if function.decorator_list.is_empty() => self.tracked_line = None,
            Stmt::Break(_)
            | Stmt::Continue(_)
            | Stmt::Global(_)
            | Stmt::Nonlocal(_)
            | Stmt::Try(_)
            | Stmt::While(_) => {}
            _ => self.mark(line),
        }
        match statement {
            Stmt::FunctionDef(function) => self.function(function),
            Stmt::ClassDef(class) => self.class(class),
            Stmt::Import(import) => import.names.iter().for_each(|alias| drop(self.import(alias))),
            Stmt::ImportFrom(import) => import.names.iter().for_each(|alias| self.import_from(import, alias)),
            Stmt::Return(statement) => self.return_statement(statement),
            Stmt::Delete(delete) => delete.targets.iter().for_each(|target| self.delete(target)),
            Stmt::AnnAssign(assign) => self.annotated_assignment(assign),
            Stmt::AugAssign(assign) if assign.op == Operator::Pow && self.is_program() => self.power_assignment(assign),
            // Monty's `+=` extends a list only with its own iterables.
            Stmt::AugAssign(assign) if assign.op == Operator::Add && self.is_program() && is_lazy(&assign.value) => {
                let text = format!("({})+={}", self.expression(&assign.target), self.drain_iterable(&assign.value));
                self.emit(&text);
            }
            Stmt::If(statement) => self.if_statement(statement),
            Stmt::While(statement) => {
                let header = format!("while {}:", self.marked_test(line, &statement.test));
                self.loop_block(&header, "", None, &statement.body, &statement.orelse);
            }
            Stmt::For(statement) => self.for_statement(statement),
            Stmt::Continue(_) => {
                self.scope.for_line.into_iter().for_each(|line| self.mark(line));
                self.emit("continue");
            }
            Stmt::With(statement) => self.with_statement(statement),
            Stmt::Match(statement) => self.match_statement(statement),
            Stmt::Try(statement) => self.try_statement(statement),
            Stmt::Raise(raise) if self.mode != Mode::Runtime => self.raise(raise),
            Stmt::Assert(assert) if self.mode != Mode::Runtime => {
                let test = self.test(&assert.test);
                let message = assert.msg.as_ref().map(|message| format!("({})", self.expression(message)));
                let fail = self.helper("_ot_assertion");
                self.emit(&format!("if not({test}):raise {fail}({})", message.unwrap_or_default()));
            }
            Stmt::TypeAlias(_) => self.refuse(statement, "the 'type' statement"),
            _ => {
                let text = self.copy(AnyNodeRef::from(statement), Self::expression);
                self.emit(text.trim_start());
            }
        }
    }

    fn is_class_docstring(&self, value: &Expr) -> bool {
        self.is_program() && self.scope.is_class_body && value.is_string_literal_expr()
    }

    fn return_statement(&mut self, statement: &StmtReturn) {
        let value = statement.value.as_ref().map_or_else(|| "None".to_owned(), |value| self.expression(value));
        if self.is_program() && self.scope.is_function {
            self.emit(&format!("_ot_result=({value})"));
            self.leave_frame();
            self.emit("return _ot_result");
        } else if self.scope.is_function {
            self.emit(&format!("return({value})"));
        } else {
            let (line, message) = (self.line(statement), "'return' outside function".to_owned());
            self.rejection.get_or_insert(Rejection::Syntax { line, column: None, message });
        }
    }

    fn delete(&mut self, target: &Expr) {
        match target {
            Expr::Tuple(targets) => targets.elts.iter().for_each(|target| self.delete(target)),
            Expr::List(targets) => targets.elts.iter().for_each(|target| self.delete(target)),
            Expr::Subscript(item) => {
                let deleter = self.helper("_ot_Deleter");
                let text = format!("{deleter}(({}))[{}]", self.expression(&item.value), self.expression(&item.slice));
                self.emit(&text);
            }
            Expr::Name(name) => {
                // Reading the variable raises NameError if it is unbound. The end of a handler unbinds it.
                let native = self.helper("_ot_Native");
                self.emit(name.id.as_str());
                self.emit(&format!("try:raise {native}"));
                self.emit(&format!("except {native} as {}:pass", name.id));
            }
            _ => self.refuse(target, "deleting an attribute"),
        }
    }

    /// Only a class keeps its annotations, for `@dataclass`. Monty does not evaluate them.
    fn annotated_assignment(&mut self, assign: &StmtAnnAssign) {
        let mut text = self.expression(&assign.target);
        if self.scope.is_class_body {
            text += &format!(":({})", &self.source[assign.annotation.range()]);
        } else if assign.value.is_none() {
            return;
        } else {
            text = format!("({text})");
        }
        text.extend(assign.value.as_ref().map(|value| format!("=({})", self.expression(value))));
        self.emit(&text);
    }

    fn power_assignment(&mut self, assign: &StmtAugAssign) {
        let operand = self.helper("_ot_Exponent");
        let text = format!("({})**={operand}(({}))", self.expression(&assign.target), self.expression(&assign.value));
        self.emit(&text);
    }

    /// A test that records its own line, for the places where no statement can precede it.
    fn marked_test(&mut self, line: u32, test: &Expr) -> String {
        self.tracked_line = self.is_program().then_some(line);
        let text = self.test(test);
        if self.is_program() && !test.is_literal_expr() {
            format!("{}({line},_ot_p)and({text})", self.helper("_ot_enter"))
        } else {
            format!("({text})")
        }
    }

    fn if_statement(&mut self, statement: &StmtIf) {
        let is_for_type_checkers =
            matches!(&self.source[statement.test.range()], "TYPE_CHECKING" | "typing.TYPE_CHECKING");
        if is_for_type_checkers {
            self.emit("if False:pass");
        } else {
            let header = format!("if({}):", self.test(&statement.test));
            self.block(&header, |this| this.statements(&statement.body));
        }
        for clause in &statement.elif_else_clauses {
            self.move_to(clause);
            let header = match &clause.test {
                Some(test) => format!("elif {}:", self.marked_test(self.line(clause), test)),
                None => "else:".to_owned(),
            };
            self.block(&header, |this| this.statements(&clause.body));
        }
    }

    fn for_statement(&mut self, statement: &StmtFor) {
        if statement.is_async {
            self.refuse(statement, "'async for'");
        }
        let line = Some(self.line(statement));
        let iterable = self.expression(&statement.iter);
        let target = self.expression(&statement.target);
        let is_range = statement.iter.as_call_expr().is_some_and(|call| &self.source[call.func.range()] == "range");
        if !self.is_program() || (is_range && !self.survey.bound.contains("range")) {
            let header = format!("for({target})in({iterable}):");
            return self.loop_block(&header, "", None, &statement.body, &statement.orelse);
        }
        // Monty can suspend in a `__next__` that `next()` calls, but not in one that `for` calls.
        let iterator = format!("_ot_iterator{}", self.indent);
        let (iter, next, end) = (self.helper("_ot_iter"), self.helper("_ot_next"), self.helper("_ot_END"));
        self.emit(&format!("{iterator}={iter}(({iterable}))"));
        let header = format!("while(_ot_item:={next}({iterator},{end}))is not {end}:");
        self.loop_block(&header, &format!("({target})=_ot_item"), line, &statement.body, &statement.orelse);
    }

    /// `for_line` is recorded before each further iteration, since the iterator may block.
    fn loop_block(&mut self, header: &str, prologue: &str, for_line: Option<u32>, body: &[Stmt], orelse: &[Stmt]) {
        let outer = mem::replace(&mut self.scope.for_line, for_line);
        self.block(header, |this| {
            if !prologue.is_empty() {
                this.emit(prologue);
            }
            this.statements(body);
            for_line.into_iter().for_each(|line| this.mark(line));
        });
        self.scope.for_line = outer;
        self.else_block(orelse);
    }

    fn else_block(&mut self, body: &[Stmt]) {
        if !body.is_empty() {
            self.block("else:", |this| this.statements(body));
        }
    }

    fn with_statement(&mut self, statement: &StmtWith) {
        if statement.is_async {
            self.refuse(statement, "'async with'");
        }
        let mut items = Vec::new();
        for item in &statement.items {
            let mut text = format!("({})", self.expression(&item.context_expr));
            if self.mode != Mode::Runtime {
                text = format!("{}({text},{})", self.helper("_ot_with"), self.frame());
            }
            text.extend(item.optional_vars.as_ref().map(|target| format!("as({})", self.expression(target))));
            items.push(text);
        }
        self.block(&format!("with {}:", items.join(",")), |this| this.statements(&statement.body));
    }

    fn match_statement(&mut self, statement: &StmtMatch) {
        let header = format!("match({}):", self.expression(&statement.subject));
        self.block(&header, |this| {
            for case in &statement.cases {
                this.move_to(case);
                let pattern = this.pattern(&case.pattern);
                let guard = case.guard.as_ref().map(|test| format!("if {}", this.marked_test(this.line(case), test)));
                this.block(&format!("case({pattern}){}:", guard.unwrap_or_default()), |this| {
                    this.statements(&case.body)
                });
            }
        });
    }

    fn raise(&mut self, raise: &StmtRaise) {
        let text = match &raise.exc {
            None => format!("raise {}({})", self.helper("_ot_reraise"), self.frame()),
            Some(exception) => {
                let exception = self.expression(exception);
                let cause = raise.cause.as_ref().map(|cause| format!(",({})", self.expression(cause)));
                format!("raise {}(({exception}){})", self.helper("_ot_throw"), cause.unwrap_or_default())
            }
        };
        self.emit(&text);
    }

    fn try_statement(&mut self, statement: &StmtTry) {
        if statement.is_star {
            self.refuse(statement, "'except*'");
        }
        let catches_import_error = statement.handlers.iter().any(|ExceptHandler::ExceptHandler(handler)| {
            let classes = handler.type_.as_ref().map_or("", |classes| &self.source[classes.range()]);
            classes.contains("ImportError") || classes.contains("ModuleNotFoundError")
        });
        let outer = self.scope.catches_import_error;
        self.scope.catches_import_error |= catches_import_error;
        self.block("try:", |this| this.statements(&statement.body));
        if self.mode == Mode::Runtime {
            self.native_handlers(&statement.handlers);
        } else if !statement.handlers.is_empty() {
            let header = format!("except {} as _ot_native:", self.helper("_ot_Native"));
            let handler = format!("with {}(_ot_native,{})as _ot_error:", self.helper("_ot_Handler"), self.frame());
            self.block(&header, |this| this.block(&handler, |this| this.handlers(&statement.handlers)));
        }
        self.scope.catches_import_error = outer;
        self.else_block(&statement.orelse);
        if !statement.finalbody.is_empty() {
            self.block("finally:", |this| this.finally_body(&statement.finalbody));
        }
    }

    /// Keeps the position of an exception or a `return` that passes through the block.
    fn finally_body(&mut self, body: &[Stmt]) {
        if !self.is_program() {
            return self.statements(body);
        }
        let saved = format!("_ot_at{}", self.indent);
        self.emit(&format!("{saved}=_ot_state.at"));
        self.statements(body);
        self.emit(&format!("_ot_state.at={saved}"));
    }

    /// Prints the `except` clauses as an `if` statement on `_ot_error`.
    fn handlers(&mut self, handlers: &[ExceptHandler]) {
        for (index, ExceptHandler::ExceptHandler(handler)) in handlers.iter().enumerate() {
            self.move_to(handler);
            self.tracked_line = None;
            let test = match &handler.type_ {
                Some(classes) => format!("{}(_ot_error,({}))", self.helper("_ot_matches"), self.expression(classes)),
                None => "True".to_owned(),
            };
            self.block(&format!("{} {test}:", if index == 0 { "if" } else { "elif" }), |this| {
                handler.name.iter().for_each(|name| this.emit(&format!("{name}=_ot_error")));
                this.statements(&handler.body);
            });
        }
        let unmatched = format!("else:raise {}({})", self.helper("_ot_reraise"), self.frame());
        self.emit(&unmatched);
    }

    fn native_handlers(&mut self, handlers: &[ExceptHandler]) {
        for ExceptHandler::ExceptHandler(handler) in handlers {
            let classes = handler.type_.as_ref().map_or("", |classes| &self.source[classes.range()]);
            let name = handler.name.as_ref().map(|name| format!(" as {name}")).unwrap_or_default();
            self.block(&format!("except {classes}{name}:"), |this| this.statements(&handler.body));
        }
    }
}
