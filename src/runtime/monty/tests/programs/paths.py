import os
from pathlib import Path

for path in map(Path, ["", "/", "a//b/./c.tar.gz", "/a/.env", "../x."]):
    print(repr(path), path.parts, path.name, path.stem, path.suffix, path.suffixes, path.parent, list(path.parents))
here = Path(__file__).resolve().parent
print(here == Path.cwd(), os.path.dirname(os.path.abspath(__file__)) == os.getcwd(), os.path.isabs(__file__))
path = "data" / Path("in", "b.csv")
print(f"{path}", path.with_suffix(".json"), (here / path).relative_to(here), {path: 1}[Path(str(path))], path == str(path))
print(os.path.join(path.parent, os.pardir), os.path.splitext(path), os.path.relpath(here / path, "data"), os.fspath(path))
path = Path("b.txt")
print(path.exists(), path.write_text("é\n"), path.is_file(), path.is_dir(), path.stat().st_size, path.read_bytes())
with path.open("a") as file:
    file.write("more")
print(open(path).readlines(), path.rename("c.txt").read_text(encoding="utf-8"), isinstance(path, Path))
print(sorted([Path("b"), Path("a-b"), Path("a/b")]), min({Path("b"): 1, Path("a"): 2}.items()))
path.unlink(missing_ok=True)
path.read_text()
