"""The `configparser` module, with the default and the extended interpolation."""

import re
from _io import open_file
from typing import Any

from _builtins import _ot_drain
from _ottla import _fspath, _unsupported

DEFAULTSECT = "DEFAULT"
_MAX_INTERPOLATION_DEPTH = 10
_UNSET: Any = []


class Error(Exception):
    def __init__(self, message: str = "", **details: Any) -> None:
        self.message, self._ot_module = message, "configparser"
        for name, value in details.items():
            setattr(self, name, value)


class NoSectionError(Error):
    pass


class NoOptionError(Error):
    pass


class DuplicateSectionError(Error):
    pass


class DuplicateOptionError(Error):
    pass


class ParsingError(Error):
    pass


class MissingSectionHeaderError(ParsingError):
    pass


class InterpolationError(Error):
    pass


class InterpolationSyntaxError(InterpolationError):
    pass


class InterpolationMissingOptionError(InterpolationError):
    pass


class InterpolationDepthError(InterpolationError):
    pass


class BasicInterpolation:
    _syntax = ("%", "(", r"%\(([^)]+)\)s")

    def _check(self, value: str) -> None:
        sign, _, reference = self._syntax
        position = re.sub(reference, "", value.replace(sign * 2, "")).find(sign)
        if position >= 0:
            raise ValueError(f"invalid interpolation syntax in {value!r} at position {position}")

    def _expand(self, parser: Any, section: str, option: str, rest: str, values: Any, depth: int = 1) -> str:
        sign, bracket, reference = self._syntax
        subject = f"option {option!r} in section {section!r} contains an interpolation key"
        raw = f"Raw value: {values.get(option, rest)!r}"
        if depth > _MAX_INTERPOLATION_DEPTH and sign in rest:
            problem = f"{subject} which cannot be substituted in {_MAX_INTERPOLATION_DEPTH} steps"
            raise InterpolationDepthError(f"Recursion limit exceeded in value substitution: {problem}. {raw}")
        text = ""
        while (start := rest.find(sign)) >= 0:
            text, rest = text + rest[:start], rest[start:]
            if rest[1:2] == sign:
                text, rest = text + sign, rest[2:]
                continue
            if rest[1:2] != bracket:
                raise InterpolationSyntaxError(f"'{sign}' must be followed by '{sign}' or '{bracket}', found: {rest!r}")
            if not (match := re.match(reference, rest)):
                raise InterpolationSyntaxError(f"bad interpolation variable reference {rest!r}")
            name, scope = match.group(1), values
            if sign == "$" and ":" in name:
                other, name = name.split(":", 1)
                scope = parser._values(other) if other in parser else {}
            if parser.optionxform(name) not in scope:
                problem = f"{subject} {match.group(1)!r} which is not a valid option name"
                raise InterpolationMissingOptionError(f"Bad value substitution: {problem}. {raw}")
            text += self._expand(parser, section, option, scope[parser.optionxform(name)], scope, depth + 1)
            rest = rest[match.end() :]
        return text + rest


class ExtendedInterpolation(BasicInterpolation):
    _syntax = ("$", "{", r"\$\{([^}]+)\}")


class _Mapping:
    """The methods that follow from `keys` and `__getitem__`."""

    def __iter__(self: Any) -> Any:
        return iter(self.keys())

    def __len__(self: Any) -> int:
        return len(self.keys())

    def _ot_dict(self: Any) -> dict[str, Any]:
        return {key: self[key] for key in self.keys()}

    def items(self) -> Any:
        return self._ot_dict().items()

    def values(self) -> Any:
        return self._ot_dict().values()

    def update(self: Any, other: Any = (), **more: Any) -> None:
        for key, value in dict(other, **more).items():
            self[key] = value


class RawConfigParser(_Mapping):
    _interpolation: Any = None

    def __init__(self, defaults: Any = None, **options: Any) -> None:
        self.default_section = options.pop("default_section", DEFAULTSECT)
        self._interpolation = options.pop("interpolation", self._interpolation)
        self._allows_no_value, self._is_strict = options.pop("allow_no_value", False), options.pop("strict", True)
        self._delimiters = tuple(options.pop("delimiters", "=:"))
        self._comments = tuple(options.pop("comment_prefixes", "#;") or ())
        self._inline_comments = options.pop("inline_comment_prefixes", None) or ()
        for name in options:
            _unsupported(f"ConfigParser({name}=...)")
        if self._interpolation and type(self._interpolation) not in (BasicInterpolation, ExtendedInterpolation):
            _unsupported("a custom interpolation")
        self._defaults = {self.optionxform(key): str(value) for key, value in (defaults or {}).items()}
        self._sections: dict[str, Any] = {}

    def optionxform(self, optionstr: str) -> str:
        return optionstr.lower()

    def read(self, filenames: Any, encoding: Any = None) -> list[str]:
        found = []
        for name in [filenames] if isinstance(filenames, str) or hasattr(filenames, "__fspath__") else filenames:
            try:
                file = open_file(name, encoding=encoding)
            except OSError:
                continue
            self.read_file(file)
            found.append(_fspath(name))
        return found

    def read_file(self, f: Any, source: Any = None) -> None:
        _parse(self, _ot_drain(f), source or getattr(f, "name", "<???>"))

    def read_string(self, string: str, source: str = "<string>") -> None:
        _parse(self, string.splitlines(True), source)

    def read_dict(self, dictionary: Any, source: str = "<dict>") -> None:
        for section, options in dictionary.items():
            if str(section) not in self:
                self.add_section(str(section))
            for key, value in options.items():
                self.set(str(section), str(key), None if value is None else str(value))

    def write(self, fp: Any, space_around_delimiters: bool = True) -> None:
        delimiter = f" {self._delimiters[0]} " if space_around_delimiters else self._delimiters[0]
        for section in self.keys() if self._defaults else self._sections:
            fp.write(f"[{section}]\n")
            for key, value in self._own(section).items():
                fp.write(key + ("" if value is None else delimiter + str(value).replace("\n", "\n\t")) + "\n")
            fp.write("\n")

    def _own(self, section: str) -> Any:
        if section not in self:
            raise NoSectionError(f"No section: {section!r}", section=section)
        return self._sections.get(section, self._defaults)

    def _values(self, section: str) -> Any:
        return self._defaults | self._own(section)

    def defaults(self) -> Any:
        return self._defaults

    def sections(self) -> list[str]:
        return list(self._sections)

    def keys(self) -> list[str]:
        return [self.default_section, *self._sections]

    def options(self, section: str) -> list[str]:
        return list(self._own(section) | self._defaults)

    def has_section(self, section: str) -> bool:
        return section in self._sections

    def has_option(self, section: Any, option: str) -> bool:
        section = section or self.default_section
        return section in self and self.optionxform(option) in self._values(section)

    def get(self, section: str, option: str, *, raw: bool = False, vars: Any = None, fallback: Any = _UNSET) -> Any:
        if section not in self and fallback is not _UNSET:
            return fallback
        values = self._values(section) | {self.optionxform(key): str(value) for key, value in (vars or {}).items()}
        option = self.optionxform(option)
        if option not in values and fallback is _UNSET:
            raise NoOptionError(f"No option {option!r} in section: {section!r}", section=section, option=option)
        if raw or self._interpolation is None or values.get(option) is None:
            return values.get(option, fallback)
        return self._interpolation._expand(self, section, option, values[option], values)

    def _converted(self, convert: Any, section: str, option: str, fallback: Any = _UNSET, **options: Any) -> Any:
        try:
            return convert(self.get(section, option, **options))
        except (NoSectionError, NoOptionError):
            if fallback is _UNSET:
                raise
            return fallback

    def getint(self, section: str, option: str, **options: Any) -> Any:
        return self._converted(int, section, option, **options)

    def getfloat(self, section: str, option: str, **options: Any) -> Any:
        return self._converted(float, section, option, **options)

    def getboolean(self, section: str, option: str, **options: Any) -> Any:
        return self._converted(_boolean, section, option, **options)

    def items(self, section: Any = _UNSET, raw: bool = False, vars: Any = None) -> Any:
        if section is _UNSET:
            return self._ot_dict().items()
        return [(option, self.get(section, option, raw=raw, vars=vars)) for option in self._values(section)]

    def add_section(self, section: str) -> None:
        if section == self.default_section:
            raise ValueError(f"Invalid section name: {section!r}")
        if section in self._sections:
            raise DuplicateSectionError(f"Section {section!r} already exists", section=section)
        self._sections[section] = {}

    def set(self, section: str, option: str, value: Any = None) -> None:
        if isinstance(self, ConfigParser) and not isinstance(value, str) and (value or not self._allows_no_value):
            raise TypeError("option values must be strings")
        if value and self._interpolation:
            self._interpolation._check(value)
        self._own(section or self.default_section)[self.optionxform(option)] = value

    def remove_option(self, section: str, option: str) -> bool:
        return self._own(section).pop(self.optionxform(option), _UNSET) is not _UNSET

    def remove_section(self, section: str) -> bool:
        return self._sections.pop(section, None) is not None

    def __contains__(self, section: Any) -> bool:
        return section == self.default_section or section in self._sections

    def __getitem__(self, section: str) -> Any:
        if section not in self:
            raise KeyError(section)
        return SectionProxy(self, section)

    def __setitem__(self, section: str, options: Any) -> None:
        options = dict(options.items())
        if section in self:
            self._own(section).clear()
        self.read_dict({section: options})

    def __delitem__(self, section: str) -> None:
        if not self.remove_section(section):
            raise KeyError(section)


class ConfigParser(RawConfigParser):
    _interpolation = BasicInterpolation()


class SectionProxy(_Mapping):
    def __init__(self, parser: Any, name: str) -> None:
        self.parser, self.name = parser, name

    def keys(self) -> Any:
        return self.parser.options(self.name)

    def get(self, option: str, fallback: Any = None, **options: Any) -> Any:
        return self.parser.get(self.name, option, fallback=fallback, **options)

    def getint(self, option: str, fallback: Any = None, **options: Any) -> Any:
        return self.parser.getint(self.name, option, fallback=fallback, **options)

    def getfloat(self, option: str, fallback: Any = None, **options: Any) -> Any:
        return self.parser.getfloat(self.name, option, fallback=fallback, **options)

    def getboolean(self, option: str, fallback: Any = None, **options: Any) -> Any:
        return self.parser.getboolean(self.name, option, fallback=fallback, **options)

    def __contains__(self, option: str) -> Any:
        return self.parser.has_option(self.name, option)

    def __getitem__(self, option: str) -> Any:
        if option not in self:
            raise KeyError(option)
        return self.get(option)

    def __setitem__(self, option: str, value: Any) -> None:
        self.parser.set(self.name, option, value)

    def __delitem__(self, option: str) -> None:
        if not self.parser.remove_option(self.name, option):
            raise KeyError(option)

    def __eq__(self, other: Any) -> Any:
        return other == self._ot_dict()

    def __repr__(self) -> str:
        return f"<Section: {self.name}>"


def _boolean(text: str) -> bool:
    if text.lower() not in ("1", "yes", "true", "on", "0", "no", "false", "off"):
        raise ValueError(f"Not a boolean: {text}")
    return text.lower() in ("1", "yes", "true", "on")


def _without_comment(parser: Any, line: str) -> str:
    for prefix in parser._inline_comments:
        line = re.split(r"(?:^|\s)" + re.escape(prefix), line)[0]
    return "" if line.strip().startswith(parser._comments) else line.strip()


def _parse(parser: Any, lines: Any, source: str) -> None:
    section, option, option_indent, gap, bad_lines = "", "", 0, "", ""
    seen: Any = set()
    delimiter = "|".join([re.escape(each) for each in parser._delimiters])
    for number, line in enumerate(lines, 1):
        text, indent = _without_comment(parser, line), len(line) - len(line.lstrip())
        place = f"While reading from {source!r} [line {number:2d}]:"
        if not text:
            gap += "" if line.strip() else "\n"
            continue
        if option and indent > option_indent:
            parser._own(section)[option] += f"{gap}\n{text}"
        elif text.startswith("[") and text.rfind("]") > 1:
            section, option = text[1 : text.rfind("]")], ""
            if parser._is_strict and section in seen and section != parser.default_section:
                raise DuplicateSectionError(f"{place} section {section!r} already exists", section=section)
            seen.add(section)
            if section not in parser:
                parser.add_section(section)
        elif not section:
            problem = f"File contains no section headers.\nfile: {source!r}, line: {number}\n{line!r}"
            raise MissingSectionHeaderError(problem, source=source, lineno=number, line=line)
        else:
            name, *value = re.split(delimiter, text, maxsplit=1)
            if not name or not (value or parser._allows_no_value):
                bad_lines += f"\n\t[line {number:2d}]: {line!r}"
                continue
            option, option_indent = parser.optionxform(name.rstrip()), indent
            if parser._is_strict and (section, option) in seen:
                problem = f"{place} option {option!r} in section {section!r} already exists"
                raise DuplicateOptionError(problem, section=section, option=option)
            seen.add((section, option))
            parser._own(section)[option] = value[0].strip() if value else None
        gap = ""
    if bad_lines:
        raise ParsingError(f"Source contains parsing errors: {source!r}{bad_lines}", source=source)
