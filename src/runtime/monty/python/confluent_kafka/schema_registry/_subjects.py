"""The subject name strategies."""

from typing import Any


def _topic(ctx: Any, strategy: str) -> Any:
    if ctx is None:
        raise ValueError(
            f"SerializationContext is required for {strategy}. "
            "Either provide a SerializationContext or use record_subject_name_strategy."
        )
    return ctx.topic


def topic_subject_name_strategy(ctx: Any, record_name: str | None) -> str | None:
    return f"{_topic(ctx, 'topic_subject_name_strategy')}-{ctx.field}"


def topic_record_subject_name_strategy(ctx: Any, record_name: str | None) -> str | None:
    topic = _topic(ctx, "topic_record_subject_name_strategy")
    return None if record_name is None else f"{topic}-{record_name}"


def record_subject_name_strategy(ctx: Any, record_name: str | None) -> str | None:
    return record_name


def _associated_name_strategy(ctx: Any, record_name: str | None) -> str | None:
    """The default. The lab's registry has no associations, so the subject is always named after the topic."""
    if ctx is None:
        raise ValueError(
            "SerializationContext is required for AssociatedNameStrategy. "
            "Either provide a SerializationContext or use a different strategy."
        )
    return topic_subject_name_strategy(ctx, record_name)


def _take_strategy(conf: dict[str, Any]) -> Any:
    """Removes the properties that choose a strategy, and returns it."""
    function, kind = conf.pop("subject.name.strategy", None), conf.pop("subject.name.strategy.type", None)
    if function is not None:
        if not callable(function):
            raise ValueError("subject.name.strategy must be callable")
        return function
    strategies = {
        "TOPIC": topic_subject_name_strategy,
        "RECORD": record_subject_name_strategy,
        "TOPIC_RECORD": topic_record_subject_name_strategy,
        "ASSOCIATED": _associated_name_strategy,
    }
    name = str(kind or "ASSOCIATED").upper()
    if name not in strategies:
        raise ValueError(f"Invalid subject.name.strategy.type: {kind}. Valid values are: {list(strategies)}")
    return strategies[name]
