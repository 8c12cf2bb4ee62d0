"""The common part of `argparse`: options, positional arguments and `--help`. Help text is not wrapped."""

from typing import Any

from _ottla import _callback, _ot_state, _unsupported, _write

_FLAGS = {"store_true": False, "store_false": True, "count": None, "store_const": None, "help": None}


class ArgumentTypeError(Exception):
    pass


class FileType:
    def __init__(self, mode: str = "r", bufsize: int = -1, encoding: Any = None, errors: Any = None) -> None:
        self._mode, self._options = mode, (bufsize, encoding, errors)

    def __call__(self, name: str) -> Any:
        from _io import open_file, stdin, stdout

        if name == "-":
            if "b" in self._mode:
                _unsupported("binary standard input or output")
            return stdin if "r" in self._mode else stdout
        try:
            return open_file(name, self._mode, *self._options)
        except OSError as error:
            raise ArgumentTypeError(f"can't open '{name}': {error}") from None


class Namespace:
    def __init__(self, **values: Any) -> None:
        self._ot_order = ()
        for name, value in values.items():
            self._set(name, value)

    def _set(self, name: str, value: Any) -> None:
        setattr(self, name, value)
        if name not in self._ot_order:
            self._ot_order += (name,)

    def __repr__(self) -> str:
        return "Namespace(" + ", ".join([f"{name}={getattr(self, name)!r}" for name in self._ot_order]) + ")"


class _Argument:
    def __init__(self, names: Any, options: dict[str, Any]) -> None:
        self.flags = names if names[0].startswith("-") else ()
        self.action, self.nargs = options.pop("action", "store"), options.pop("nargs", None)
        longest = ([name for name in names if name.startswith("--")] + [names[0]])[0]
        self.dest = options.pop("dest", longest.lstrip("-").replace("-", "_") if self.flags else longest)
        self.default, self.const = options.pop("default", _FLAGS.get(self.action)), options.pop("const", None)
        self.convert, self.choices = options.pop("type", str), options.pop("choices", None)
        self.required = options.pop("required", not self.flags and self.nargs not in ("?", "*"))
        self.help = options.pop("help", "")
        metavar = options.pop("metavar", None)
        self.label = "/".join(self.flags) or metavar or self.dest
        choices = self.choices and "{" + ",".join([str(choice) for choice in self.choices]) + "}"
        self.metavar = metavar or choices or (self.dest.upper() if self.flags else self.dest)
        if options or self.action not in ("store", "append", *_FLAGS) or self.nargs == "...":
            _unsupported("this form of add_argument()")
        counts = {None: (1, 1), "?": (0, 1), "*": (0, 1 << 30), "+": (1, 1 << 30)}
        self.least, self.most = (0, 0) if self.action in _FLAGS else counts.get(self.nargs, (self.nargs, self.nargs))

    def syntax(self, flag: str) -> str:
        name = self.metavar
        forms = {"?": f"[{name}]", "*": f"[{name} ...]", "+": f"{name} [{name} ...]"}
        return f"{flag} {forms.get(self.nargs) or ' '.join([name] * self.least)}".strip()


class ArgumentParser:
    def __init__(self, prog: Any = None, description: Any = None, epilog: Any = None, **options: Any) -> None:
        for name in options:
            _unsupported(f"ArgumentParser({name}=...)")
        self.prog, self.description, self.epilog = prog or _ot_state.argv[0].rpartition("/")[2], description, epilog
        self._arguments: list[_Argument] = []
        self.add_argument("-h", "--help", action="help", help="show this help message and exit")

    def add_argument(self, *names: str, **options: Any) -> None:
        self._arguments.append(_Argument(names, options))

    def add_subparsers(self, **options: Any) -> None:
        _unsupported("ArgumentParser.add_subparsers()")

    def add_argument_group(self, *args: Any, **options: Any) -> None:
        _unsupported("ArgumentParser.add_argument_group()")

    def add_mutually_exclusive_group(self, **options: Any) -> None:
        _unsupported("ArgumentParser.add_mutually_exclusive_group()")

    def parse_known_args(self, *args: Any) -> None:
        _unsupported("ArgumentParser.parse_known_args()")

    def set_defaults(self, **defaults: Any) -> None:
        _unsupported("ArgumentParser.set_defaults()")

    def format_usage(self) -> str:
        options = [(each.syntax(each.flags[0]), each.required) for each in self._arguments if each.flags]
        words = [text if required else f"[{text}]" for text, required in options]
        words += [each.syntax("") for each in self._arguments if not each.flags]
        return f"usage: {self.prog} {' '.join(words)}\n"

    def print_usage(self) -> None:
        _write(self.format_usage(), False)

    def print_help(self) -> None:
        names = [", ".join([each.syntax(flag) for flag in each.flags]) or each.metavar for each in self._arguments]
        width = min(max([len(name) for name in names]), 20)
        sections = {"positional arguments:\n": "", "options:\n": ""}
        for name, each in zip(names, self._arguments):  # noqa: B905
            text = each.help % {"default": each.default, "prog": self.prog}
            gap = " " * (width + 2 - len(name)) if len(name) <= width else "\n" + " " * (width + 4)
            sections["options:\n" if each.flags else "positional arguments:\n"] += f"  {name}{text and gap}{text}\n"
        parts = [self.format_usage(), self.description, *[rows and title + rows for title, rows in sections.items()]]
        _write("\n\n".join([part.strip("\n") for part in (*parts, self.epilog) if part]) + "\n", False)

    def error(self, message: str) -> None:
        _write(f"{self.format_usage()}{self.prog}: error: {message}\n", True)
        raise SystemExit(2)

    def parse_args(self, args: Any = None) -> Namespace:
        words = list(_ot_state.argv[1:] if args is None else args)
        result = Namespace(**{each.dest: each.default for each in self._arguments[1:]})
        given: list[_Argument] = []
        plain: list[str] = []
        unknown: list[str] = []
        while words:
            word = words.pop(0)
            if word == "--":
                plain, words = plain + words, []
            elif not _is_option(word):
                plain.append(word)
            elif not self._option(word, words, result, given):
                unknown.append(word)
        positionals = [each for each in self._arguments if not each.flags]
        for index, each in enumerate(positionals):
            spare = len(plain) - sum([later.least for later in positionals[index + 1 :]])
            count = max(each.least, min(each.most, spare))
            if count <= len(plain) and (count or (each.nargs == "*" and each.default is None)):
                self._store(each, plain[:count], result, given)
                plain = plain[count:]
        missing = [each.label for each in self._arguments if each.required and each not in given]
        if missing:
            self.error("the following arguments are required: " + ", ".join(missing))
        if unknown or plain:
            self.error("unrecognized arguments: " + " ".join(unknown + plain))
        for each in self._arguments:
            if each not in given and isinstance(each.default, str):
                result._set(each.dest, self._convert(each, each.default))
        return result

    def _option(self, word: str, words: list[str], result: Namespace, given: list[_Argument]) -> bool:
        """Parses one option, and takes its values from `words`. Returns False if the option is unknown."""
        known = {flag: each for each in self._arguments for flag in each.flags}
        flag, has_value, value = word.partition("=")
        if flag not in known and word.startswith("--"):
            candidates = [name for name in known if name.startswith(flag)]
            if len(candidates) > 1:
                self.error(f"ambiguous option: {word} could match {', '.join(candidates)}")
            flag = (candidates + [flag])[0]
        elif flag not in known:
            flag, has_value, value = word[:2], "=", word[2:]
        if flag not in known:
            return False
        argument, values = known[flag], [value] if has_value else []
        if has_value and not argument.most:
            if flag.startswith("--"):
                self.error(f"argument {argument.label}: ignored explicit argument {value!r}")
            words.insert(0, "-" + values.pop())
        while not has_value and words and len(values) < argument.most and not _is_option(words[0]):
            values.append(words.pop(0))
        if len(values) < argument.least:
            amounts = {None: "one argument", "+": "at least one argument", 1: "1 argument"}
            amount = amounts.get(argument.nargs, f"{argument.nargs} arguments")
            self.error(f"argument {argument.label}: expected {amount}")
        self._store(argument, values, result, given)
        return True

    def _store(self, argument: _Argument, words: list[str], result: Namespace, given: list[_Argument]) -> None:
        if argument.action == "help":
            self.print_help()
            raise SystemExit(0)
        values = [self._convert(argument, word) for word in words]
        for value in values:
            if argument.choices is not None and value not in argument.choices:
                choices = ", ".join([repr(choice) for choice in argument.choices])
                self.error(f"argument {argument.label}: invalid choice: {value!r} (choose from {choices})")
        value = (values + [argument.const])[0] if argument.nargs in (None, "?") else values
        if argument.action in ("store_true", "store_false"):
            value = argument.action == "store_true"
        elif argument.action == "count":
            value = (getattr(result, argument.dest) or 0) + 1
        elif argument.action == "append":
            value = [*(getattr(result, argument.dest) or []), value]
        result._set(argument.dest, value)
        given.append(argument)

    def _convert(self, argument: _Argument, word: str) -> Any:
        try:
            return _callback(argument.convert, word)
        except ArgumentTypeError as error:
            self.error(f"argument {argument.label}: {error}")
        except (TypeError, ValueError):
            kind = getattr(argument.convert, "__name__", argument.dest)
            self.error(f"argument {argument.label}: invalid {kind} value: {word!r}")


def _is_option(word: str) -> bool:
    return word.startswith("-") and len(word) > 1 and not word[1:].replace(".", "", 1).isdigit() and " " not in word
