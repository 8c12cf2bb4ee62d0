//! Built-in functions defined in jq itself, following jq's manual. They are parsed on demand.

/// The functions of jq 1.6 that are neither here nor built in.
pub(super) const UNSUPPORTED: &str = "\
    JOIN acos acosh asin asinh atanh bsearch builtins cbrt copysign cosh drem erf erfc expm1 fdim fma fmax fmin fmod \
    format frexp gamma get_jq_origin get_prog_origin get_search_list hypot isfinite j0 j1 jn ldexp lgamma lgamma_r \
    log1p logb modf modulemeta nearbyint nextafter nexttoward pow10 remainder rint scalars_or_empty scalb scalbln \
    significand sinh tan tanh tgamma y0 y1 yn";

/// The function definitions, one per line.
const FUNCTIONS: &str = r#"
abs: if type == "number" and . < 0 then -. else . end
add: reduce .[] as $x (null; . + $x)
add(f): reduce f as $x (null; . + $x)
all: all(.[]; .)
all(f): all(.[]; f)
all(g; f): isempty(first(g | f | if . then empty else . end))
any: any(.[]; .)
any(f): any(.[]; f)
any(g; f): isempty(first(g | f | select(.))) | not
arrays: select(type == "array")
ascii: [.] | implode
booleans: select(type == "boolean")
capture(re): capture(re; null)
capture(re; flags): match(re; flags) | [.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries
combinations: if length == 0 then [] else .[0][] as $x | .[1:] | combinations as $rest | [$x] + $rest end
combinations(n): . as $all | [range(n)] | map($all) | combinations
date: todate
dateadd(u; n): . + n
datesub(u; n): . - n
del(f): delpaths([path(f)])
env: $ENV
finites: select(isinfinite or isnan | not)
first: .[0]
first(f): limit(1; f)
isempty(f): first((f | false), true)
error: error(.)
repeat(f): recurse(f)
flatten: flatten(1e9)
from_entries: reduce .[] as $e ({}; . + {($e | if type == "object" then .key // .name // .Name // .Key // .k // .K else .key end): ($e | if has("value") then .value elif has("Value") then .Value else .v end)})
fromdate: fromdateiso8601
fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime
fromstream(f): {x: null, e: false} as $init | foreach f as $i ($init; if .e then $init else . end | if $i | length == 2 then setpath(["e"]; $i[0] | length == 0) | setpath(["x"] + $i[0]; $i[1]) else setpath(["e"]; $i[0] | length == 1) end; if .e then .x else empty end)
gsub(re; new): sub(re; new; "g")
gsub(re; new; flags): sub(re; new; flags + "g")
halt_error: halt_error(5)
IN(s): any(s == .; .)
IN(src; s): any(src == s; .)
in(xs): . as $x | xs | has($x)
INDEX(f): INDEX(.[]; f)
INDEX(s; f): reduce s as $row ({}; .[$row | f | tostring] |= $row)
index(x): indices(x) | .[0]
inside(xs): . as $x | xs | contains($x)
isvalid(f): try (f | true) catch false
iterables: select(type == "array" or type == "object")
last: .[-1]
last(f): reduce f as $x (null; $x)
leaf_paths: paths(scalars)
map(f): [.[] | f]
map_values(f): .[] |= f
match(re): match(re; null)
max: max_by(.)
min: min_by(.)
normals: select(isnormal)
nth(n): .[n]
nth(n; f): last(limit(n + 1; f))
nulls: select(. == null)
numbers: select(type == "number")
objects: select(type == "object")
paths: path(..) | select(length > 0)
paths(f): paths as $p | select(getpath($p) | f) | $p
pick(f): . as $top | reduce path(f) as $p (null; setpath($p; $top | getpath($p)))
range(n): range(0; n)
recurse: ..
recurse(f; c): recurse(f | select(c))
rindex(x): indices(x) | .[-1:][0]
scalars: select(type != "array" and type != "object")
scan(re): scan(re; null)
scan(re; flags): match(re; "g" + flags) | if .captures | length > 0 then [.captures[].string] else .string end
select(f): if f then . else empty end
sort: sort_by(.)
split(re; flags): [match(re; flags + "g")] as $all | explode as $in | [foreach ($all[], null) as $m ({at: 0}; if $m == null then .text = $in[.at:] else .text = $in[.at:$m.offset] | .at = $m.offset + $m.length end; .text | implode)]
splits(re): splits(re; null)
splits(re; flags): split(re; flags) | .[]
strings: select(type == "string")
sub(re; new): sub(re; new; "")
test(re): test(re; null)
toarray: if type == "array" then . else [.] end
todate: todateiso8601
todateiso8601: strftime("%Y-%m-%dT%H:%M:%SZ")
to_entries: [keys_unsorted[] as $k | {key: $k, value: .[$k]}]
transpose: if . == [] then [] else . as $in | [range(map(length) | max) as $i | [range($in | length) as $j | $in[$j][$i]]] end
truncate_stream(f): . as $n | null | f | . as $e | if ($e[0] | length) > $n then setpath([0]; $e[0][$n:]) else empty end
unique: unique_by(.)
values: select(. != null)
walk(f): . as $in | if type == "object" then reduce keys_unsorted[] as $k ({}; . + {($k): ($in[$k] | walk(f))}) | f elif type == "array" then map(walk(f)) | f else f end
with_entries(f): to_entries | map(f) | from_entries
"#;

/// Looks up a function's parameters and body by name and arity.
pub(super) fn find(name: &str, count: usize) -> Option<(Vec<String>, &'static str)> {
    FUNCTIONS.lines().find_map(|line| {
        let head = line.strip_prefix(name)?;
        let (arguments, body) = match head.strip_prefix('(') {
            Some(rest) => rest.split_once("): ")?,
            None => ("", head.strip_prefix(": ")?),
        };
        let arguments: Vec<String> = arguments.split("; ").filter(|a| !a.is_empty()).map(str::to_owned).collect();
        (arguments.len() == count).then_some((arguments, body))
    })
}
