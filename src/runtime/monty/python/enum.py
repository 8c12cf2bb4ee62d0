"""The `enum` module: `Enum`, `IntEnum`, `StrEnum`, `auto` and `unique`.

Monty has no metaclasses. The name of an enumeration is therefore bound to an `EnumType` instance, and its members are
instances of the class that the program wrote. A member that stands for a `str` or an `int` has that value in
`_ot_value`; `_gaps` refuses the operations that would need the real type.
"""

from typing import Any

from _ottla import _Bound, _dict_hash, _ot_class, _ot_state, _unsupported


class auto:
    pass


class _Member:
    def __repr__(self: Any) -> str:
        return f"<{type(self).__name__}.{self._name_}: {self._value_!r}>"

    def __str__(self: Any) -> str:
        return f"{type(self).__name__}.{self._name_}"

    def __hash__(self: Any) -> int:
        return hash(self._name_)

    def __copy__(self) -> Any:
        return self

    def __deepcopy__(self, memo: Any) -> Any:
        return self


class _Mixed(_Member):
    def __eq__(self: Any, other: Any) -> Any:
        return self._value_ == getattr(other, "_ot_value", other)

    def __hash__(self: Any) -> int:
        return _dict_hash(self._value_)

    def __bool__(self: Any) -> bool:
        return bool(self._value_)

    def __add__(self: Any, other: Any) -> Any:
        return self._value_ + other

    def __radd__(self: Any, other: Any) -> Any:
        return other + self._value_

    def _ot_sort_key(self: Any) -> Any:
        return self._value_


class _Text(_Mixed):
    def encode(self: Any, *args: Any, **options: Any) -> Any:
        return self._value_.encode(*args, **options)

    def lower(self: Any) -> Any:
        return self._value_.lower()

    def upper(self: Any) -> Any:
        return self._value_.upper()


class _Number(_Mixed):
    def __index__(self: Any) -> Any:
        return self._value_

    __int__ = __index__


class _StrMember(_Text):
    def __str__(self: Any) -> str:
        return str(self._value_)


class _IntMember(_Number):
    def __str__(self: Any) -> str:
        return str(self._value_)


class EnumType:
    def __init__(self, name: str, cls: Any, value_type: Any = None, uses_names: bool = False) -> None:
        self.__name__, self._ot_type, self._ot_mro, self._ot_class_methods = name, cls, cls._ot_mro, {}
        self._ot_value_type, self._ot_uses_names = value_type, uses_names
        self.__members__: dict[str, Any] = {}
        self._value2member_map_: dict[Any, Any] = {}
        self._member_names_: list[str] = []

    def _ot_mix(self, value_type: Any) -> Any:
        """The base of `class Name(str, Enum)` or `class Name(int, Enum)`."""
        return EnumType("Enum", _Text if value_type is str else _Number, value_type)

    def _ot_derive(self, cls: Any) -> Any:
        """Turns a class that has this enumeration as its base into an enumeration."""
        if self.__members__:
            raise TypeError(f"<enum '{cls.__name__}'> cannot extend {self!r}")
        own = cls._ot_names.split()
        for name in ("_generate_next_value_", "_ignore_"):
            if name in own:
                _unsupported(f"{name} in an enumeration")
        names = [name for name in own if _is_member(name, getattr(cls, name))]
        enum = EnumType(cls.__name__, _ot_class(self._ot_type)(cls), self._ot_value_type, self._ot_uses_names)
        for name in cls._ot_names.split():
            if name in cls._ot_class_methods:
                setattr(cls, name, _Bound(cls._ot_class_methods[name], enum))
            if name not in names and not name.startswith("__"):
                setattr(enum, name, getattr(cls, name))
        if self._ot_value_type:
            _ot_state.value_types[cls.__name__] = self._ot_value_type.__name__
        if names:
            initialize, cls.__init__, cls.__class__ = getattr(cls, "__init__", None), lambda member: None, enum
            for name in names:
                enum._ot_add(name, getattr(cls, name), initialize)
        return enum

    def _ot_add(self, name: str, value: Any, initialize: Any) -> None:
        if name in self.__members__:
            raise TypeError(f"'{name}' already defined")
        if type(value) is auto:
            if not hasattr(value, "value"):
                numbers = [member._value_ for member in self if isinstance(member._value_, int)]
                value.value = name.lower() if self._ot_uses_names else max(numbers, default=0) + 1
            value = value.value
        args = value if isinstance(value, tuple) else (value,)
        value = self._ot_value_type(*args) if self._ot_value_type else value
        member = self._ot_find(value)
        if member is None:
            member = self._ot_type()
            member.name, member._name_, member._value_ = name, name, value
            if self._ot_value_type:
                member._ot_value = value
            if initialize:
                initialize(member, *args)
            member.value = member._value_
            self._member_names_.append(name)
            try:
                self._value2member_map_[value] = member
            except TypeError:
                pass  # A value need not be hashable.
        self.__members__[name] = member
        setattr(self, name, member)
        setattr(self._ot_type, name, member)

    def _ot_find(self, value: Any) -> Any:
        for member in self.__members__.values():
            if member is value or member._value_ == value:
                return member
        return None

    def __call__(self: Any, value: Any, names: Any = None, *, start: int = 1) -> Any:
        if names is not None:
            return self._ot_derive(_class_from_names(value, names, None if self._ot_uses_names else start))
        member = self._ot_find(value)
        if member is None and hasattr(self, "_missing_"):
            member = self._missing_(value)
        if member is None:
            raise ValueError(f"{value!r} is not a valid {self.__name__}")
        return member

    def __getitem__(self, name: str) -> Any:
        return self.__members__[name]

    def __iter__(self) -> Any:
        return iter([self.__members__[name] for name in self._member_names_])

    def __len__(self) -> int:
        return len(self._member_names_)

    def __contains__(self, member: Any) -> bool:
        if not isinstance(member, _Member):
            raise TypeError(f"unsupported operand type(s) for 'in': '{type(member).__name__}' and 'EnumType'")
        return type(member) is self._ot_type

    def __eq__(self, other: Any) -> bool:
        return other is self or other is self._ot_type

    def __hash__(self) -> int:
        return hash(self.__name__)

    def __repr__(self) -> str:
        return f"<enum '{self.__name__}'>"


def _is_member(name: str, value: Any) -> bool:
    is_reserved = name.startswith("__") or (name.startswith("_") and name.endswith("_"))
    is_method = type(value).__name__ == "function" or type(value) is _Bound or hasattr(value, "_ot_function")
    return not (is_reserved or is_method or hasattr(value, "_ot_getter"))


def _class_from_names(name: str, names: Any, start: Any) -> Any:
    members = names
    if not isinstance(names, dict):
        members = {}
        for index, item in enumerate(names.replace(",", " ").split() if isinstance(names, str) else names):
            key, value = (item, auto() if start is None else start + index) if isinstance(item, str) else item
            members[key] = value
    return type(name, (), members | {"_ot_names": " ".join(members) + " "})


def unique(enumeration: Any) -> Any:
    aliases = [f"{name} -> {member.name}" for name, member in enumeration.__members__.items() if name != member.name]
    if aliases:
        raise ValueError(f"duplicate values found in {enumeration!r}: {', '.join(aliases)}")
    return enumeration


Enum = EnumType("Enum", _Member)
IntEnum = EnumType("IntEnum", _IntMember, int)
StrEnum = EnumType("StrEnum", _StrMember, str, True)
