# Each paragraph defines functions and calls them. `pause()` waits, so that the task is packed and unpacked.

def f():
    a = b = [1]
    grid = [[0]] * 2
    pause()
    a.append(2)
    grid[0][0] = 5
    c, d = a[:], list(a)
    c.clear()
    return b, grid, c, d, a is b, a is d
f()  # => ([1, 2], [[5], [5]], [], [1, 2], True, False)

def f():
    a, t, s, d = [1], (1,), {1, 2}, {1: 1}
    old = a, t, s, d
    pause()
    a += "b"; t += (2,); s |= {3}; d |= {2: 2}
    a *= 2; s -= {1}; s &= {2, 3, 4}; s ^= {2, 5}
    a = a + [0]
    return old, a, t
f()  # => (([1, 'b', 1, 'b'], (1,), {3, 5}, {1: 1, 2: 2}), [1, 'b', 1, 'b', 0], (1, 2))

def f(x):
    x += 7; x -= 1; x *= 5; x //= 2; x %= 11; x **= 3; x <<= 2; x >>= 1; x |= 1; x &= 63; x ^= 6
    return x
f(1), f(-20)  # => (55, 53)

def f():
    a = [1]
    a.append(a)
    pause()
    a[1][1][0] = 2
    return a[0], a[1] is a
f()  # => (2, True)

def f():
    a = [3, 1]
    results = [a.append(2), a.extend(a), a.insert(-1, 7), a.insert(99, 8), a.insert(-99, 9), a.remove(3)]
    results += [a.pop(), a.pop(0), a.reverse(), a[:], a.sort(), a[:], a.sort(key=lambda x: x % 2, reverse=True)]
    del a[-1]
    return results, a
f()  # => ([None, None, None, None, None, None, 8, 9, None, [2, 7, 1, 3, 2, 1], None, [1, 1, 2, 2, 3, 7], None], [1, 1, 3, 7, 2])

def f():
    d = {"b": 1, "a": 2}
    keys = d.keys()
    del d["b"]
    pause()
    d["b"] = 3
    d["a"] += 1
    d.setdefault("c", []).append(1)
    d.update({"a": 0}, z=1)
    d.update(zip("y", [2]))
    copy = d.copy()
    d.clear()
    d[1] = 1
    return copy, list(keys)
f()  # => ({'a': 0, 'b': 3, 'c': [1], 'z': 1, 'y': 2}, [1])

def f():
    s = set()
    results = [s.add(3), s.add(1), s.add(1), s.discard(9), s.update([2, 4]), s.remove(3), s.discard(4)]
    copy = s.copy()
    s.clear()
    return results, s, copy
f()  # => ([None, None, None, None, None, None, None], set(), {1, 2})

def f():
    a, b = 1, 2
    a, b = b, a
    [c, (d, e)] = "x", "yz"
    i, xs = 0, [0, 0]
    i, xs[i] = 1, 5
    n: int = 3
    return a, b, c, d, e, xs, n
f()  # => (2, 1, 'x', 'y', 'z', [0, 5], 3)

def note(log, x):
    log.append(x)
    pause()
    return x
def f():
    log, d = [], {1: 0}
    d[note(log, 2)] = note(log, 3)
    d[note(log, 1)] += note(log, 4)
    x = {note(log, 5): note(log, 6)}, 0 < note(log, 7) < 9, [note(log, y) for y in (8, 9)]
    return log, d, x, f"{note(log, 0)}-{note(log, 1)}", sorted([2, 1], key=lambda y: note(log, y))
f()  # => ([3, 2, 1, 4, 5, 6, 7, 8, 9, 0, 1, 2, 1], {1: 4, 2: 3}, ({5: 6}, True, [8, 9]), '0-1', [1, 2])

def f(x):
    ys = [x for x in range(x)]
    zs = [x + y for y in ys for x in [y]]
    return x, ys, zs, max(ys, key=lambda x: -x), x
f(3)  # => (3, [0, 1, 2], [0, 2, 4], 0, 3)

LIMIT = 2
TABLE = {k: k * LIMIT for k in range(3)}
for LAST in TABLE:
    TABLE[LAST] += 1
def f(a, b=LIMIT, c: int = 3) -> tuple:
    """A docstring."""
    return a, b, c
LIMIT = 5
f(1), f(1, c=0), f(c=1, a=2, b=None), TABLE, LAST  # => ((1, 2, 3), (1, 2, 0), (2, None, 1), {0: 1, 1: 3, 2: 5}, 2)

def fib(n):
    return n if n < 2 else fib(n - 1) + fib(n - 2)
def len(x):
    ...
def bare():
    return
fib(10), len([1]), bare()  # => (55, None, None)

def f(x):
    if x < 0: return "negative"
    elif x == 0:
        pass
    elif x == 1:
        return ("one"  # A comment
                " line")
    else:
        return 1 + \
            1
f(-1), f(0), f(1), f(2)  # => ('negative', None, 'one line', 2)

def f(stop):
    log = []
    for i in range(4):
        if i == 1:
            continue
        if i == stop:
            break
        pause()
        log.append(i)
    else:
        log.append("else")
    return log, i
f(2), f(9)  # => (([0], 2), ([0, 2, 3, 'else'], 3))

def f(n):
    log = []
    while n:
        n -= 1
        for i in []:
            pass
        else:
            if n == 3:
                break
            if n == 1:
                continue
        log.append(n)
    else:
        log.append("else")
    return log
f(3), f(5), f(0)  # => ([2, 0, 'else'], [4], ['else'])

def f():
    a, seen = [1, 2, 3, 4], []
    for x in a:
        a.remove(x)
        pause()
    for i, x in enumerate(a):
        if i < 2:
            a.append(x * 10)
    for x, y in zip(reversed(a), a):
        seen.append((x, y))
        pause()
        a[0] = 0
    return a, seen
f()  # => ([0, 4, 20, 40], [(40, 2), (20, 4), (4, 20), (0, 40)])

def f(x):
    log = []
    try:
        log.append([1, 0][x] // x + {1: 1}[x + x % 2])
    except (IndexError, ValueError):
        log.append("index")
    except ZeroDivisionError:
        log.append("zero")
    except KeyError as error:
        pause()
        log.append(str(error))
    else:
        log.append("else")
    finally:
        log.append("finally")
    return log
f(0), f(1), f(2)  # => (['zero', 'finally'], ['2', 'finally'], ['index', 'finally'])

def f():
    try:
        pass
    except KeyError:
        return "caught"
    else:
        raise KeyError
f()  # => KeyError

def f(log):
    for i in range(3):
        try:
            try:
                if i == 0:
                    continue
                if i == 1:
                    break
            finally:
                pause()
                log.append(i)
        finally:
            log.append("outer")
    try:
        return log, i
    finally:
        i = 9
        log.append("last")
f([])  # => ([0, 'outer', 1, 'outer', 'last'], 1)

def f():
    try:
        return 1
    finally:
        return 2
def g():
    for i in range(3):
        try:
            raise ValueError("lost")
        finally:
            if i < 2:
                continue
            break
    return i
f(), g()  # => (2, 2)

def f(log):
    try:
        try:
            return 1
        except KeyError:
            log.append("inner")
        finally:
            log.append("once")
            raise KeyError(1)
    except:
        return log
f([])  # => ['once']

def inner():
    try:
        raise ValueError("first")
    except ValueError:
        try:
            raise KeyError("second")
        except KeyError:
            pause()
        raise
def f():
    try:
        return [1, inner()]
    except Exception as error:
        return error
f()  # => ValueError('first')

def f():
    try:
        raise ValueError("first")
    except ValueError:
        try:
            try:
                raise KeyError("second")
            finally:
                raise
        except Exception as error:
            return error
f()  # => KeyError('second')

def f():
    try:
        try:
            raise KeyError("outer")
        except KeyError:
            try:
                try:
                    raise ValueError("inner")
                except ValueError:
                    return 1
            finally:
                raise
    except Exception as error:
        return error
f()  # => KeyError('outer')

def f(x):
    kept = x
    try:
        pause()
        kept = 1 // x
    except ZeroDivisionError:
        pass
    return kept
f(0), f(2)  # => (0, 0)

def f(x):
    try:
        assert x, f"got {x}"
        assert x > 1
    except AssertionError as error:
        return error
f(0), f(1), f(2)  # => (AssertionError('got 0'), AssertionError(), None)

def f():
    return [-1, 2 ** 62, -2 ** 62, "中", (), range(2), None, True, {1: {2}}], pause()
f()  # => ([-1, 4611686018427387904, -4611686018427387904, '中', (), range(0, 2), None, True, {1: {2}}], None)

def f(items):
    first, *rest = items
    *most, last = items
    a, *middle, z = items + [9]
    return first, rest, most, last, a, middle, z, [tail for _, *tail in ["ab", "c"]]
f([1]), f([1, 2, 3])  # => ((1, [], [], 1, 1, [], 9, [['b'], []]), (1, [2, 3], [1, 2], 3, 1, [2, 3], 9, [['b'], []]))

def f():
    a, b, *c = [1]
f()  # => ValueError

from enum import Enum, auto
class State(Enum):
    OPEN = auto()
    PAID = 5
    DONE = auto()
def f():
    states = {State.PAID: 1}
    pause()
    return states, str(State.OPEN), State.DONE.value, State.PAID.name, State(5) is State.PAID, State.OPEN == 1, list(State)
f()  # => ({<State.PAID: 5>: 1}, 'State.OPEN', 6, 'PAID', True, False, [<State.OPEN: 1>, <State.PAID: 5>, <State.DONE: 6>])

import enum
class State(enum.Enum):
    OPEN = "open"
State("closed")  # => ValueError

from enum import Enum, IntEnum, StrEnum, auto
class M(str, Enum):
    X = "x"
class B(IntEnum):
    ZERO = 0
    TWO = 2
class C(StrEnum):
    LOW = auto()
M.X == "x", f"{M.X}", {"x": 1}[M.X], M.X.upper(), B.TWO + 1, B.ZERO < B.TWO, bool(B.ZERO), str(B.TWO), f"{C.LOW}", 2 in {B.TWO}  # => (True, 'M.X', 1, 'X', 3, True, False, '2', 'low', True)

from dataclasses import dataclass, field, replace
@dataclass
class Order:
    id: int
    state: str = "new"
    items: list = field(default_factory=list)
def f():
    one, other = Order(1), Order(state="paid", id=2)
    alias = one
    pause()
    alias.items.append("book")
    alias.id += 10
    return one, other, replace(other, id=3), Order(1) == Order(1), one == other, isinstance(one, Order), Order(1) == (1, "new", [])
f()  # => (Order(id=11, state='new', items=['book']), Order(id=2, state='paid', items=[]), Order(id=3, state='paid', items=[]), True, False, True, False)

import dataclasses
@dataclasses.dataclass(frozen=True)
class Key:
    shard: int
    name: str
{Key(1, "a"): 5}[Key(1, "a")], len({Key(1, "a"), Key(1, "a"), Key(2, "a"), (1, "a")})  # => (5, 3)

class Refused(Exception):
    """Any refusal"""
class SoldOut(Refused):
    pass
def f(error):
    try:
        try:
            raise error from None
        finally:
            pause()
    except SoldOut as caught:
        return "sold out", str(caught)
    except Refused as caught:
        return caught
f(SoldOut("book")), f(Refused())  # => (('sold out', 'book'), Refused())

class Missing(KeyError):
    pass
def f():
    try:
        raise Missing
    except KeyError:
        raise Missing("again")
f()  # => Missing

def f(value):
    match value:
        case None:
            return "none"
        case True:
            return "true"
        case 1 | -2 | "one" as small:
            return small
        case []:
            return "empty"
        case ("put", key, *rest) if key:
            pause()
            return key, rest
        case {"op": "get", "key": [key]}:
            return key
        case str(text):
            return text + "!"
        case _:
            return "other"
[f(x) for x in [None, True, 1, -2, (), ["put", 1, 2], ("put", 0), {"op": "get", "key": (7,), "x": 0}, {"op": "get"}, "ab", 3]]  # => ['none', 'true', 1, -2, 'empty', (1, [2]), 'other', 7, 'other', 'ab!', 'other']

from dataclasses import dataclass
from enum import Enum
class Kind(Enum):
    A = 1
    B = 2
@dataclass
class Event:
    kind: Kind
    size: int
def f(event):
    match = 0
    match event:
        case Event(Kind.A, size=0):
            match = 1
        case Event(kind=Kind.A, size=size):
            match = size
    return match
f(Event(Kind.A, 0)), f(Event(Kind.A, 7)), f(Event(Kind.B, 7)), f(3)  # => (1, 7, 0, 0)

def f(rows):
    try:
        return next(iter(rows), pause()), next(iter(rows))
    except StopIteration as error:
        pause()
        return error
f({1: 2}), f({})  # => ((1, 1), StopIteration())
