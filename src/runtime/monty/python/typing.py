"""The `typing` module. Annotations are never evaluated, so these names matter only in type aliases."""

TYPE_CHECKING = False


class _Hint:
    def __getitem__(self, arguments: object) -> "_Hint":
        return self

    def __or__(self, other: object) -> "_Hint":
        return self

    def __ror__(self, other: object) -> "_Hint":
        return self


def cast(hint: object, value: object) -> object:
    return value


def TypeVar(name: str, *constraints: object, **options: object) -> _Hint:
    return _Hint()


Annotated = _Hint()
Any = _Hint()
Callable = _Hint()
ClassVar = _Hint()
DefaultDict = _Hint()
Deque = _Hint()
Dict = _Hint()
Final = _Hint()
FrozenSet = _Hint()
Generator = _Hint()
Iterable = _Hint()
Iterator = _Hint()
List = _Hint()
Literal = _Hint()
Mapping = _Hint()
NoReturn = _Hint()
Optional = _Hint()
Self = _Hint()
Sequence = _Hint()
Set = _Hint()
TextIO = _Hint()
Tuple = _Hint()
Type = _Hint()
TypeAlias = _Hint()
Union = _Hint()
