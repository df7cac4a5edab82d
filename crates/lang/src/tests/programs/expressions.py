# Each line is an expression with its `repr`, or the exception that it raises.
1 + 2 * 3 - 4, (1 + 2) * 3, 10 - 3 - 2, 1_000  # => (3, 9, 5, 1000)
7 // 2, -7 // 2, 7 // -2, -7 // -2, 0 // -3  # => (3, -4, -4, 3, 0)
7 % 3, -7 % 3, 7 % -3, -7 % -3, 6 % -3  # => (1, 2, -2, -1, 0)
1 // 0  # => ZeroDivisionError
1 % 0  # => ZeroDivisionError
2 ** 3 ** 2, -2 ** 2, (-2) ** 3, 0 ** 0, 2 ** 62  # => (512, -4, -8, 1, 4611686018427387904)
-9223372036854775807 - 1, (-9223372036854775807 - 1) % -1  # => (-9223372036854775808, 0)
6 & 3, 6 | 3, 6 ^ 3, ~5, -6 & 3, 1 | 2 ^ 3 & 4  # => (2, 7, 5, -6, 2, 3)
1 << 4, -17 >> 2, 1 + 1 << 2, -1 >> 99, -1 << 63  # => (16, -5, 8, -1, -9223372036854775808)
1 << -1  # => ValueError
+True, -True, True + True, True & False, True | 2, True ^ True  # => (1, -1, 2, False, 3, False)
not 0, not "a", not [], not not {1}, not 1 == 2, - - 3  # => (True, False, True, True, True, 3)
0 or "" or [], 1 and "a" and 3, 0 and 1 // 0, 1 or 1 // 0, None or 0 and 2  # => ([], 3, 0, 1, 0)
1 < 2 < 3, 1 < 3 < 2, 3 < 2 < 1 // 0, 1 <= 1 >= 1 != 2, 2 > 1 == True  # => (True, False, False, True, True)
1 == True, 0 == False, None == 0, "1" == 1, [1] == (1,), () == []  # => (True, True, False, False, False, False)
None is None, 0 is not None, [] is [], 1 is True, (1 == 1) is True  # => (True, True, False, False, True)
"a" < "b", "Z" < "a", "a" < "ab", "é" > "z", "" < "a"  # => (True, True, True, True, True)
[1, 2] < [1, 3], (1,) < (1, 0), [2] > [1, 9], (None, 1) < (None, 2), [] <= []  # => (True, True, True, True, True)
{1: 2, 3: 4} == {3: 4, 1: 2}, {1: 2} == {1: 3}, {1: 2} != {2: 2}, {1, 2} == {2, 1}  # => (True, False, True, True)
{1} < {1, 2}, {1} < {1}, {1} <= {1}, {1} > {2}, {1, 2} >= {2}  # => (True, False, True, False, True)
1 in [1], 2 not in (1,), "a" in {"a": 1}, 1 in {"a": 1}, (1, 2) in {(1, 2)}, [1] in [[1]]  # => (True, True, True, False, True, True)
"bc" in "abc", "" in "", "ac" in "abc", 4 in range(0, 9, 2), 5 in range(0, 9, 2)  # => (True, True, False, True, False)
1 in {1: 2}.keys(), 2 in {1: 2}.values(), (1, 2) in {1: 2}.items()  # => (True, True, True)
1 if [] else 2 if "" else 3, 1 if 1 else 1 // 0  # => (3, 1)
"a" "b" + 'c', "ab" * 2, 2 * "a", "a" * -1, "a" * True  # => ('abc', 'abab', 'aa', '', 'a')
"it's", 'a "b"', 'it\'s "b"', "\\", "\n\t\r", "\x00\x7f\xa0", "\u4e2d\u00e9\u200b"  # => ("it's", 'a "b"', 'it\'s "b"', '\\', '\n\t\r', '\x00\x7f\xa0', '中é\u200b')
"""a"b""", '''it's''', "", "#"  # => ('a"b', "it's", '', '#')
len("中文"), "中文"[1], "中文字"[::-1], list("a中")  # => (2, '文', '字文中', ['a', '中'])
f"{1 + 1}{'a'}{'a'!r} {{x}} {[1, 'a']} {None}"  # => "2a'a' {x} [1, 'a'] None"
f"{1 != 2} {(1, 2)} {1, 2} { {1: 2}[1] } {'a:b'[1:]}" "{c}"  # => 'True (1, 2) (1, 2) 2 :b{c}'
f"{f'{3}'}", f"", F"{'}'}"  # => ('3', '', '}')
(), (1,), (1), ((),), [[]], {}, set(), [1, 2,], {1: 2,}  # => ((), (1,), 1, ((),), [[]], {}, set(), [1, 2], {1: 2})
[1] + [2], (1,) + (2,), [0] * 3, 2 * (1, 2), [1] * 0  # => ([1, 2], (1, 2), [0, 0, 0], (1, 2, 1, 2), [])
[*"ab", *(1,), 2], (*[1], 2), {*[2, 1], 3}, {**{1: 2}, 1: 3, **{4: 5}}  # => (['a', 'b', 1, 2], (1, 2), {1, 2, 3}, {1: 3, 4: 5})
{1: "a", True: "b", 0: "c"}, {1, True}, {(1, 2): 3}[1, 2], {None: 1}[None]  # => ({1: 'b', 0: 'c'}, {1}, 3, 1)
{1, 2} | {3}, {1, 2} & {2, 3}, {1, 2} - {2}, {1, 2} ^ {2, 3}  # => ({1, 2, 3}, {2}, {1}, {1, 3})
{1: 2, 3: 4} | {1: 5, 0: 0}  # => {1: 5, 3: 4, 0: 0}
[1, 2, 3][-1], (1, 2)[True], "abc"[-3], range(1, 9, 3)[-1]  # => (3, 2, 'a', 7)
[1][1]  # => IndexError
[1][-2]  # => IndexError
""[0]  # => IndexError
range(3)[3]  # => IndexError
{1: 2}[2]  # => KeyError
[0, 1, 2, 3][1:], [0, 1, 2, 3][:-1], [0, 1, 2, 3][-9:9], [0, 1, 2, 3][3:1]  # => ([1, 2, 3], [0, 1, 2], [0, 1, 2, 3], [])
[0, 1, 2, 3][::2], [0, 1, 2, 3][::-1], [0, 1, 2, 3][2::-1], [0, 1, 2, 3][9:-9:-3]  # => ([0, 2], [3, 2, 1, 0], [2, 1, 0], [3, 0])
(0, 1, 2)[None:2], "hello"[1:-1], "hello"[-1:0:-2], ""[::-1], [1, 2][::], [1, 2][1::9]  # => ((0, 1), 'ell', 'ol', '', [1, 2], [2])
[1][::0]  # => ValueError
[x * x for x in range(5) if x % 2 if x > 1]  # => [9]
[(x, y) for x in range(3) for y in range(x)]  # => [(1, 0), (2, 0), (2, 1)]
[[y for y in range(x)] for x in range(3)]  # => [[], [0], [0, 1]]
{x % 3 for x in range(9)}, {k: v for k, v in [(1, 2), (1, 3)]}  # => ({0, 1, 2}, {1: 3})
[a + b + c for a, (b, c) in [(1, (2, 3))]], [a for [a] in [[1]]], [a for a, in ["x"]]  # => ([6], [1], ['x'])
[a for a, b in [(1, 2, 3)]]  # => ValueError
[x if x else "zero" for x in (0, 1)], [x for x in {2: 0, 1: 0}]  # => (['zero', 1], [2, 1])
abs(-3), abs(3), abs(True), abs(0)  # => (3, 3, 1, 0)
all([]), any([]), all([1, 0]), any([0, "a"]), all("ab"), any({0: 1})  # => (True, False, False, True, True, False)
any(1 // x for x in [1, 0]), all(1 // x for x in [2, 0])  # => (True, False)
all(x < y for x in range(2) for y in range(2, 4) if x), any(zip([], [1]))  # => (True, False)
bool(), bool(0), bool("0"), bool([[]]), bool(range(0)), bool({}.keys()), bool(None)  # => (False, False, True, True, False, False, False)
dict(), dict(a=1), dict({1: 2}, b=3), dict([(1, 2), "ab"]), dict(zip("ab", [1, 2]))  # => ({}, {'a': 1}, {1: 2, 'b': 3}, {1: 2, 'a': 'b'}, {'a': 1, 'b': 2})
dict((x, x) for x in (1, 2)), dict({1: 2}.items()), dict(enumerate("a"))  # => ({1: 1, 2: 2}, {1: 2}, {0: 'a'})
dict([(1, 2, 3)])  # => ValueError
list(enumerate("ab")), list(enumerate("a", 5)), list(enumerate([7], start=-1))  # => ([(0, 'a'), (1, 'b')], [(5, 'a')], [(-1, 7)])
list(enumerate(zip("ab", reversed("cd")))), list(enumerate({4}))  # => ([(0, ('a', 'd')), (1, ('b', 'c'))], [(0, 4)])
int(), int(True), int(" -12 "), int("+1_0"), int("007"), int(5)  # => (0, 1, -12, 10, 7, 5)
int("1.5")  # => ValueError
int("")  # => ValueError
int("1__0")  # => ValueError
int("-")  # => ValueError
isinstance(True, int), isinstance(1, bool), isinstance("", str), isinstance((), list), isinstance(None, dict)  # => (True, False, True, False, False)
isinstance([], list), isinstance((), tuple), isinstance({1}, set), isinstance({}, dict)  # => (True, True, True, True)
len([1]), len(()), len({1: 2}), len({1, 1}), len(range(0, 10, 3)), len(range(5, 0)), len({1: 2}.items())  # => (1, 0, 1, 1, 4, 0, 1)
list(), list((1,)), list({1: 2}), tuple(), tuple("ab"), tuple(x for x in [1]), set([2, 1, 2])  # => ([], [1], [1], (), ('a', 'b'), (1,), {1, 2})
max(1, 3, 2), min(1, 3, 2), max([1]), min("hello"), max({1: 9, 2: 0}), max(x for x in (1, 2))  # => (3, 1, 1, 'e', 2, 2)
max([], default=None), min([1], default=0), max(1, True), min(True, 1)  # => (None, 1, 1, True)
max(["a", "bb", "cc"], key=len), min("bb", "a", "c", key=len), max([1, -2], key=abs)  # => ('bb', 'a', -2)
max([(1, "a"), (1, "b")], key=lambda p: p[0]), min([], key=len, default=1), max(zip([1, 2], "ab"))  # => ((1, 'a'), 1, (2, 'b'))
max([1, 2], key={1: 5, 2: 0}.get), max([(0, None), (0, None)])  # => (1, (0, None))
max([])  # => ValueError
next((x for x in [1, 2, 3] if x > 1), None), next((x for x in []), "none"), next((1 // x for x in [1, 0]), 0)  # => (2, 'none', 1)
next(iter({"b": 1, "a": 2})), next(iter([3, 4]), 0), next(iter("xy")), next(iter(reversed([1, 2])))  # => ('b', 3, 'x', 2)
next(iter({5: 6}.keys())), next(iter({5: 6}.values())), next(iter({5: 6}.items())), next(iter(range(10 ** 18)))  # => (5, 6, (5, 6), 0)
next(iter({}), None), next(iter([]), "none"), [next(iter(x), 0) for x in [[], [1]]]  # => (None, 'none', [0, 1])
next(iter({}))  # => StopIteration
next(iter([1]), 1 // 0)  # => ZeroDivisionError
next(iter([][0]), 1 // 0)  # => IndexError
range(3), range(1, 9, 2), list(range(5, 0, -2)), list(range(-2)), list(range(2, 2))  # => (range(0, 3), range(1, 9, 2), [5, 3, 1], [], [])
range(0, 1, 0)  # => ValueError
repr("a"), repr([None, True]), str("a"), str(["a"]), str(), str(-1), str({"a": (1,)})  # => ("'a'", '[None, True]', 'a', "['a']", '', '-1', "{'a': (1,)}")
list(reversed([1, 2])), list(reversed(range(0, 5, 2))), list(reversed({1: 2, 3: 4})), list(reversed(()))  # => ([2, 1], [4, 2, 0], [3, 1], [])
list(reversed({1: 2, 3: 4}.items())), "".join(reversed("ab"))  # => ([(3, 4), (1, 2)], 'ba')
sorted([3, 1, 2]), sorted("bca", reverse=True), sorted({2: 0, 1: 0}), sorted([]), sorted({"b", "a"})  # => ([1, 2, 3], ['c', 'b', 'a'], [1, 2], [], ['a', 'b'])
sorted(["bb", "c", "aa", "a"], key=len)  # => ['c', 'a', 'bb', 'aa']
sorted(["bb", "c", "aa", "a"], key=len, reverse=True)  # => ['bb', 'aa', 'c', 'a']
sorted([1, True, 0, False]), sorted([10, 9], key=str), sorted([(1, "b"), (1, "a")])  # => ([0, False, 1, True], [10, 9], [(1, 'a'), (1, 'b')])
sorted({"a": 2, "b": 1}.items(), key=lambda p: (-p[1], p[0]))  # => [('a', 2), ('b', 1)]
sorted([[2, 1], [0]], key=lambda xs: max(xs, key=lambda x: -x))  # => [[0], [2, 1]]
sum([]), sum(range(5)), sum([1], 10), sum([[1], [2]], []), sum(x > 0 for x in [1, -1, 2])  # => (0, 10, 11, [1, 2], 2)
list(zip()), list(zip([1])), list(zip([1, 2], "abc", range(9))), list(zip(range(10 ** 12), "a"))  # => ([], [(1,)], [(1, 'a', 0), (2, 'b', 1)], [(0, 'a')])
[1, 2, 1].index(1), [1, 2, True].count(1), (1, 2).index(2), ("a",).count("b"), [1].copy()  # => (0, 2, 1, 0, [1])
[1].index(2)  # => ValueError
[].pop()  # => IndexError
[1].pop(1)  # => IndexError
[1].remove(2)  # => ValueError
{1: 2}.get(1), {}.get(1), {}.get(1, 5), {1: None}.get(1, 5), {1: 2}.copy()  # => (2, None, 5, None, {1: 2})
{1: 2}.pop(1), {}.pop(1, None), {}.setdefault(1), {1: 2}.setdefault(1, 3)  # => (2, None, None, 2)
{}.pop(1)  # => KeyError
list({2: 1, 0: 3}.keys()), list({2: 1, 0: 3}.values()), list({2: 1}.items())  # => ([2, 0], [1, 3], [(2, 1)])
{1}.union([2]), {1, 2}.intersection((2,)), {1, 2}.difference({2: 0}), {1}.copy(), {5}.pop()  # => ({1, 2}, {2}, {1}, {1}, 5)
{1}.issubset([1, 2]), {1}.issuperset([1, 2]), {1}.isdisjoint([2]), set().issubset([])  # => (True, False, True, True)
set().pop()  # => KeyError
{1}.remove(2)  # => KeyError
",".join(["a", "b"]), "".join([]), "-".join("abc"), " ".join(str(x) for x in range(2))  # => ('a,b', '', 'a-b-c', '0 1')
" a  b\n".split(), "a,,b".split(","), "".split(), "".split(","), "a::b".split("::"), "a b".split(None)  # => (['a', 'b'], ['a', '', 'b'], [], [''], ['a', 'b'], ['a', 'b'])
"a".split("")  # => ValueError
"aaa".replace("aa", "b"), "ab".replace("", "-"), "".replace("", "-"), "ab".replace("b", "")  # => ('ba', '-a-b-', '-', 'a')
"ab".startswith("a"), "ab".startswith(""), "ab".endswith("a"), " a\t".strip(), "aB1".upper(), "aB".lower()  # => (True, True, False, 'a', 'AB1', 'ab')
ValueError("a"), KeyError(), str(KeyError("a")), str(ValueError("a")), str(Exception()), bool(Exception())  # => (ValueError('a'), KeyError(), "'a'", 'a', '', True)
"a:b:c".split(":", 1), "a:b:c".split(":", maxsplit=1), "a:b:c".split(":", 0), "a:b".split(":", -1)  # => (['a', 'b:c'], ['a', 'b:c'], ['a:b:c'], ['a', 'b'])
"a:b:c".rsplit(":", 1), "  a  b c ".split(None, 1), "  a  b c ".rsplit(None, 1), "  ".split(), "".split(":")  # => (['a:b', 'c'], ['a', 'b c '], ['  a  b', 'c'], [], [''])
"a=b=c".partition("="), "abc".partition("=")  # => (('a', '=', 'b=c'), ('abc', '', ''))
"abc".partition("")  # => ValueError
"{} and {}".format(1, "b"), "{1}{0}{1}".format("a", "b"), "{{{x}}}".format(x=[1, "a"])  # => ('1 and b', 'bab', "{[1, 'a']}")
"中文abc".find("b"), "abc".find("z"), "aaa".count("aa"), "ab".count("")  # => (3, -1, 1, 3)
"order-1".removeprefix("order-"), "a.py".removesuffix(".rs"), "12".isdigit(), "".isdigit(), "-1".isdigit()  # => ('1', 'a.py', True, False, False)
"xxaxx".strip("x"), " a ".lstrip(), " a ".rstrip(), "abca".rstrip("ac")  # => ('a', 'a ', ' a', 'ab')
