# Code that people write, one case on each line; "; " separates lines. The last one is an expression.
"%s:%s" % ("lock", 7)
"order-%d" % 7
"%s" % None
"%s" % [1, 2]
"%s" % {"a": 1}
"%s" % ((1, 2),)
"%r is %i%%" % ("a", True)
"%s and %s" % (State.OPEN, Color.RED)
"%d" % Level.LOW
"%s %s" % (1,)
"%s" % (1, 2)
"%d" % "7"
"%d" % None
"%03d" % 7
"%5s" % "a"
"%.2f" % 1
"%x" % 255
"%(id)s" % {"id": 1}
"plain" % {}
key = "%s"; key %= 1; key
"{:03d}".format(7)
"{!r}".format("a")
"{0[id]}".format({"id": 1})
"{.qty}".format(Order(1))
"{} {}".format(1)
"{a}".format(a=1)
f"{7:03d}"
x = 1; f"{x=}"
x = 1; f"{x!s}"
x = 1; f"{x != 2}"
f"{State.OPEN} {Color.RED} {Level.LOW} {Order(1)}"
f"{ {1: 2}.keys() }"
"a".startswith(("b", "a"))
"a.py".endswith((".rs", ".js"))
"abc".startswith("b", 1)
"a-b-c".replace("-", "+", 1)
"a-b".split(sep="-")
"a b c".split(maxsplit=1)
"a-b-c".split("-", maxsplit=1)
"abc".index("c")
"abc".index("x")
"abc".find("c", 1)
"abc".rfind("c")
"a:b".rpartition(":")
"7".zfill(3)
"ab".title()
"ab".encode()
"ab".isalpha()
"a\nb".splitlines()
"É".lower()
"ab".replace("", "-")
"ab".count("")
",".join([1, 2])
",".join(str(n) for n in range(3))
",".join({"a": 1})
"n" + 1
"a" in None
1 in "abc"
int("ff", 16)
int("7", base=10)
int(" 7 ")
int("7.0")
int("")
int("٣")
int(None)
int([1])
int(Color.RED)
int(State.OPEN)
(5).bit_length()
(5).real
2 ** 64
2 ** -1
1 << 70
10 ** 19 // 10 ** 18
abs(-3), abs(True)
abs("a")
sum([1, 2], start=3)
sum([[1], [2]], [])
sum(["a"])
sum([None])
sum({1: 2}.values())
sum(range(200_000))
len([0] * 200_000)
countdown(50)
max([], default=None)
max([])
max(1, None)
max({1: 5, 2: 3}, key={1: 5, 2: 3}.get)
max([{1}, {1, 2}])
min([(1, "a"), (1, None)])
min([(1, {"a": 1}), (1, {"a": 2})])
sorted([{1, 2}, {1}])
sorted([1, "a"])
sorted([2, 1], key=None)
sorted({"b": 1, "a": 2}.items(), key=lambda item: -item[1])
sorted([Order(2), Order(1)])
sorted([Level.HIGH, Level.LOW])
sorted([State.DONE, State.OPEN])
list(zip([1], [2], strict=True))
list(enumerate("ab", start=1))
list(reversed({1: 2, 3: 4}))
list(reversed({1: 2}.items()))
list(reversed(range(3)))
list(range(5)[1:3])
range(3) == range(3)
range(3) == [0, 1, 2]
range(5).index(2)
range(5).stop
{range(2): 1}
2 in range(10 ** 9)
len(range(3))
dict(zip("ab", [1, 2]))
dict([(1, 2)], a=3)
dict([1])
dict.fromkeys("ab", 0)
{1: 2}.fromkeys("ab")
{1: 2}.popitem()
{1: 2} | {3: 4}
{**{1: 2}, 3: 4}
{1: 2}.keys() == {1}
{1: 2}.keys() == {1: 3}.keys()
{1: 2}.keys() == [1]
{1: 2}.keys() <= {1, 2}
{1} - {1: 2}.keys()
{1: 2}.keys() & {1}
{1: 2}.keys() - [1]
{1: 2}.keys() | {1: 3}.keys()
{1: 2}.items() <= {1: 2, 3: 4}.items()
{1: 2}.items() - {(1, 2)}
{1: 2}.keys().isdisjoint([3])
{1: 2}.values()[0]
{1: 2}.get(3, default=0)
{1: 2}.get([1])
{"qty": 1}.qty
{"qty": 1}.get
{1: 2}.append(3)
{1: 2} < {1: 3}
{1: 2} + {3: 4}
rows = {1: 2}; rows |= [(3, 4)]; rows
rows = {1: 2}; rows.update([(3, 4)], a=5); rows
rows = {1: 2}; keys = rows.keys(); rows[3] = 4; list(keys)
rows = {1: 2}; keys = rows.keys(); same = keys; keys |= {3}; list(same)
seen = {1}; seen -= {1: 2}.keys(); seen
rows = {1: 2, 3: 4}; [rows.pop(key) for key in rows]
rows = {1: 2, 3: 4}; [rows.pop(key) for key in list(rows)]
rows = {}; rows["a"] += 1; rows
rows = {}; rows.setdefault("a", []).append(1); rows
{1}.union({1}, {1})
{1}.union()
{1}.symmetric_difference({1})
seen = {1}; seen.difference_update([1]); seen
seen = {1}; seen.update([1], [1]); seen
seen = {1}; seen.append(2); seen
{1} in {2}
{1}.discard({2})
{1}[0]
{1} + {2}
{1} | [2]
{1}.issubset([1, 2])
set([[1]])
frozenset([1])
[1, 2, 1].index(1, 1)
[1].add(2)
[1].get(0)
[1].length
[1]["a"]
[1][None]
[1] + (2,)
[1] < (2,)
[1] - [1]
[].pop()
items = [1]; items += (2,); items
items = [1]; items += "ab"; items
items = [1]; same = items; items *= 2; same
items = [1, 2]; items[:1] = [3]; items
items = [1, 2]; del items[:1]; items
items = [1, 2]; del items[0], items[0]; items
items = [2, 1]; items.sort(reverse=True); items
items = [1]; items.extend(items); items
items = [1]; items.append(items); len(items)
items = [[0]] * 2; items[0][0] = 1; items
items = [1, 2, 3]; [items.remove(item) for item in items]; items
pair = (1, 2); pair[0] = 3; pair
a, b = None; a
a, b = "ab"; a
a, b = {1: 2, 3: 4}; b
a, b = 1, 2, 3; a
a = b = []; a.append(1); b
a, b = 1, 2; a, b = b, a; a
None["state"]
None.get("state")
None.qty
None + 1
None > 0
len(None)
[row for row in None]
None.__class__
x = 1; x is 1
x = "a"; x is not "b"
x = (); x is None
State("open"), State.OPEN.name, State.OPEN.value
State("lost")
State["OPEN"]
State.OPEN in State
"open" in State
State.OPEN == "open", Color.RED == "red"
State.OPEN < State.DONE
State.OPEN.DONE
State.OPEN._value_
State.__members__
len(State), [state.value for state in State]
len(Color.RED)
Color.RED[0]
"r" in Color.RED
Color.RED in "bored"
Color.RED.upper()
Color.RED + "!"
",".join([Color.RED])
Level.LOW + 1, [1, 2][Level.LOW]
order = Order(1); order.qty += 1; order
order = Order(1); order.note = "a"; order.note
Order(1).note
Order(1)["qty"]
Order(1).__dict__
Order(1).copy()
Order(1) == Order(1), Order(1) == (1,)
{Order(1)}
{Key(1): 2}[Key(1)]
key = Key(1); key.id = 2; key
replace(Key(1), id=2)
replace(Key(1), other=2)
ValueError("a").args
ValueError("a").args[0]
ValueError("a").message
ValueError("a", 1)
str(KeyError("a")), str(ValueError("a")), str(ValueError())
"failed: " + ValueError("a")
"%s" % ValueError("a")
{ValueError("a")}
isinstance(1, (int, str))
isinstance(ValueError(), Exception)
isinstance(True, int), isinstance(Color.RED, str), isinstance(Level.LOW, int)
forgiving(None)
forgiving({"qty": 1})
strict(None)
remember(1), remember(2)
LIMITS.append(1)
LIMITS + [1]
next(iter([]))
next(n for n in [1])
any(n > 1 for n in [1, 2, None])
all([]), any([])
print("a", end="")
bool({}.keys()), bool(range(0)), bool(Order(0)), bool(State.OPEN)
str(range(2)), str(None), str([None, "a"])
str({1: 2}.values())
