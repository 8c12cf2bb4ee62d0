"""Single inheritance and `super()`. Like `_ottla`, this module uses Monty's own exceptions and classes."""

from typing import Any

from _ottla import _Bound, _unsupported


def inherit(cls: Any, base: Any) -> None:
    """Copies to a new class the members of its base that it does not define itself."""
    if not hasattr(base, "_ot_mro"):
        _unsupported("a subclass of " + getattr(base, "__name__", "this type"))
    if hasattr(base, "__dataclass_fields__"):
        _unsupported("a subclass of a dataclass")
    own = cls._ot_names.split()
    for name in base._ot_names.split():
        if name not in own:
            function = base._ot_class_methods.get(name)
            if function:
                cls._ot_class_methods[name] = function
            setattr(cls, name, _Bound(function, cls) if function else getattr(base, name))
            cls._ot_names += f" {name} "
    cls._ot_mro += base._ot_mro
    if hasattr(base, "_ot_kinds") and "__init__" in own:
        cls.__init__ = _storing_args(cls.__init__)


def _storing_args(init: Any) -> Any:
    """An exception has its `args` even if its `__init__` does not call the base's."""

    def store_and_init(self: Any, /, *args: Any, **kwargs: Any) -> None:
        self.args = self.args or args
        init(self, *args, **kwargs)

    return store_and_init


def inherited(cls: Any, receiver: Any, name: str) -> Any:
    """The value of `super(cls, receiver).name`."""
    base = cls._ot_mro[1] if len(cls._ot_mro) > 1 else None
    if not hasattr(base, name):
        if name == "__init__":
            return lambda: None
        raise AttributeError(f"'super' object has no attribute '{name}'")
    assert base is not None
    if name in base._ot_class_methods:
        return _Bound(base._ot_class_methods[name], receiver if type(receiver) is type(int) else type(receiver))
    member = getattr(base, name)
    if hasattr(member, "_ot_getter"):
        return member._ot_getter(receiver)
    return _Bound(member, receiver) if type(member).__name__ == "function" else member
