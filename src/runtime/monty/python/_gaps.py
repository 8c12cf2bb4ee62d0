"""Recognizes errors that CPython would not raise. A program must not be able to catch them and carry on."""

from _ottla import _ot_state, _unsupported

_MISSING_METHODS = {
    "str": "format_map maketrans translate",
    "bytes": "expandtabs maketrans translate",
    "int": "as_integer_ratio bit_count conjugate denominator imag numerator real",
    "float": "as_integer_ratio conjugate fromhex hex imag real",
    "range": "count index start step stop",
    "set": "difference_update intersection_update symmetric_difference_update",
}
# Monty can call the methods of these types, but cannot use them as values.
_METHODS = {
    "str": "capitalize casefold center count encode endswith find format index isalnum isalpha isascii isdecimal "
    "isdigit islower isnumeric isspace isupper join ljust lower lstrip partition removeprefix removesuffix replace "
    "rfind rjust rpartition rsplit rstrip split splitlines startswith strip title upper zfill",
    "bytes": "count decode endswith find hex index join lower replace rstrip split splitlines startswith strip upper",
    "list": "append clear copy count extend index insert pop remove reverse sort",
    "dict": "clear copy get items keys pop popitem setdefault update values",
    "set": "add clear copy difference discard intersection issubset issuperset pop remove union update",
    "tuple": "count index",
    "datetime.datetime": "date isoformat replace strftime time timestamp",
}
_SPECIAL_METHODS = {
    "__len__": "str bytes list dict set tuple",
    "__iter__": "str bytes list dict set tuple",
    "__getitem__": "str bytes list dict tuple",
    "__contains__": "str bytes list dict set tuple",
}
# Classes of Ottla's modules that have fewer attributes than CPython's, and attributes that exceptions lack.
_PARTIAL_CLASSES = "_Input _Output _File Logger Formatter StreamHandler FileHandler ArgumentParser Random UUID"
_PARTIAL_CLASSES += " PosixPath stat_result ConfigParser RawConfigParser SectionProxy SchemaRegistryClient"
_EXCEPTION_ATTRIBUTES = "add_note doc encoding end object reason start"
_ENCODINGS = ("latin", "iso", "cp", "windows", "utf", "hex", "base64", "unicode")


def has_method(type_name: str, name: str) -> bool:
    """Whether a built-in type has this method in CPython."""
    methods = _METHODS.get(type_name, "") + " " + _MISSING_METHODS.get(type_name, "")
    return name in methods.split() or type_name in _SPECIAL_METHODS.get(name, "").split()


def check(kind: str, message: str) -> tuple[str, str]:
    """Ends the program if the error is caused by a gap. Otherwise returns the error that CPython would raise."""
    quoted = message.split("'")[1::2]
    if kind == "AttributeError" and len(quoted) == 2 and quoted[0] in _ot_state.module_errors:
        return kind, _ot_state.module_errors[quoted[0]](quoted[1])
    if kind == "AttributeError" and quoted[:1] == ["EnumType"] and not quoted[1].startswith("_"):
        return kind, quoted[1]
    if kind in ("AttributeError", "TypeError") or message.startswith("Unknown format code"):
        _check_enumerations(message)
    if kind == "NotImplementedError" and "cannot suspend" in message:
        if message.startswith("external function") and quoted[0] != "_ot_host":
            return "NameError", f"name '{quoted[0]}' is not defined"
        _unsupported(
            "the program cannot wait, read the clock or call a client here: inside a special method such as __str__, "
            "a default_factory, or an iterator that a comprehension or itertools reads. Use a for loop or a statement."
        )
    elif kind == "NotImplementedError" or message.startswith("Internal error in monty"):
        _unsupported(message + ".")
    elif kind == "ImportError" and len(quoted) == 2:
        _unsupported(f"{quoted[1]}.{quoted[0]}")
    elif kind == "AttributeError" and len(quoted) >= 2:
        _check_attribute(message, quoted[0], quoted[1])
    elif kind == "LookupError" and message.lower().removeprefix("unknown encoding: ").startswith(_ENCODINGS):
        _unsupported("the encoding " + message.rpartition(" ")[2])
    elif kind == "TypeError" and quoted[1:] == ["PosixPath", "PosixPath"]:
        _unsupported(f"comparing paths with {quoted[0]}")
    elif kind == "TypeError" and ("bases are not supported" in message or "not yet" in message):
        _unsupported(message + ".")
    return kind, message.replace("_builtin_", "").replace("_ot_Generator", "generator")


def _check_enumerations(message: str) -> None:
    words = message.replace("'", " ").replace('"', " ").replace(".__format__", " ").split()
    for name, value_type in _ot_state.value_types.items():
        if name in words:
            _unsupported(f"a member of {name} is not a real {value_type} in the lab ({message}). Use its .value.")
    if "EnumType" in words:
        _unsupported(f"this use of an enumeration ({message})")


def _check_attribute(message: str, owner: str, name: str) -> None:
    is_special = name.startswith("__") and name.endswith("__") and owner != "NoneType"
    # A dotted type is a class of one of Monty's modules, and those are incomplete.
    if message.startswith(("module ", "'module ")) or is_special or "." in owner:
        _unsupported(owner.removeprefix("module ") + "." + name)
    if name in _MISSING_METHODS.get(owner, "").split() or (owner == "function" and "setting" in message):
        _unsupported(f"{owner}.{name}")
    if owner in _PARTIAL_CLASSES.split() or (owner.endswith("Error") and name in _EXCEPTION_ATTRIBUTES.split()):
        _unsupported(f"{owner.strip('_')}.{name}")
    if has_method(owner, name):
        _unsupported(f"{owner}.{name} cannot be used as a value. Use a lambda that calls it.")
