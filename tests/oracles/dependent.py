"""The statistics of trials that depend on each other, written with NumPy and SciPy from the formulas in
report/stats/blocks.h and series.h."""

import numpy as np
from scipy import stats


def paired_t(x, x_rounds, y, y_rounds):
    """Returns t, p and the number of the rounds that have both samples. Censored values are infinite."""
    rounds = sorted(set(x_rounds) & set(y_rounds))
    x, x_rounds = zip(*[(value, r) for value, r in zip(x, x_rounds) if r in rounds])
    y, y_rounds = zip(*[(value, r) for value, r in zip(y, y_rounds) if r in rounds])
    ranks = stats.rankdata(x + y)
    differences = [np.mean([rank for rank, of in zip(ranks[len(x):], y_rounds) if of == r])
                   - np.mean([rank for rank, of in zip(ranks, x_rounds) if of == r]) for r in rounds]
    t = np.mean(differences) / np.sqrt(max(np.var(differences, ddof=1), 1 / 6) / len(rounds))
    return t, 2 * stats.t.sf(abs(t), len(rounds) - 1), len(rounds)


def blocks_f(samples, their_rounds):
    """Returns F and p of the samples' mean ranks in the rounds that all of them have."""
    rounds = sorted(set.intersection(*map(set, their_rounds)))
    rows = [(value, i, r) for i, pairs in enumerate(map(zip, samples, their_rounds))
            for value, r in pairs if r in rounds]
    values, sample_of, round_of = map(np.array, zip(*rows))
    ranks = stats.rankdata(values)
    turns = np.array([[ranks[(sample_of == i) & (round_of == r)].mean() for r in rounds] for i in range(len(samples))])
    error = turns - turns.mean(0) - turns.mean(1)[:, None] + turns.mean()
    df = len(samples) - 1, (len(samples) - 1) * (len(rounds) - 1)
    f = len(rounds) * np.var(turns.mean(1), ddof=1) / max((error**2).sum() / df[1], 1 / 12)
    return f, stats.f.sf(f, *df)


def holds_the_turn(x, x_rounds, y, y_rounds, shift, level):
    """Whether t passes this level where y is shortened by shift."""
    before, after = (paired_t(x, x_rounds, np.subtract(y, shift + step), y_rounds)[0] for step in (-1e-7, 1e-7))
    return before >= level - 1e-9 and after <= level + 1e-9


def check_turns(pair, x, x_rounds, y, y_rounds):
    """Holds a pair of `compare --format json` against paired_t. Returns (what, ours, theirs) for each figure.
    Its interval is checked if check_correction has given it a level."""
    tested, p, alpha = pair["tested"], pair["p"], pair.get("level")
    if tested["n_a"] < 6:
        return [("p of too few turns", p, None)]
    t, their_p, n = paired_t(x, x_rounds, y, y_rounds)
    figures = [("turns", tested["n_a"], n), ("t", tested["statistic"], t), ("p", p, their_p)]
    levels = {"shift": 0}
    if alpha:
        levels.update(shift_lo=stats.t.ppf(1 - alpha / 2, n - 1), shift_hi=stats.t.ppf(alpha / 2, n - 1))
    no_time = [-np.median(x), np.median(y)]  # an interval ends there at the latest, or just beside 0
    for name, level in levels.items():
        if tested[name] and not np.isclose(tested[name], no_time + [1e-6, -1e-6], atol=1e-12).any():
            figures.append((name + " is where t turns", 1,
                            int(holds_the_turn(x, x_rounds, y, y_rounds, tested[name], level))))
    return figures


def step_down(comparisons, alpha):
    """Holm's method, as docs/metrics.md has it, on all comparisons of one metric from `compare --format json`.
    Returns (pair, whether it shows a difference, its level) for each pair that has a p."""
    tests = []  # the p of all its pairs together, and those pairs
    for c in comparisons:
        if c["test"] == "F of ranks by round":
            tests.append((c["p"], c["pairs"]))
        else:
            tests += [(0, [pair]) for pair in c["pairs"] if pair["p"] is not None]
    left, share = tests, alpha
    while left:
        share = alpha / sum(len(pairs) for _, pairs in left)
        first = min(left, key=lambda test: max(test[0], *(pair["p"] for pair in test[1])) / len(test[1]))
        if max(first[0], *(pair["p"] for pair in first[1])) >= share * len(first[1]):
            break
        left = [test for test in left if test is not first]
    found = []
    for p, pairs in tests:
        whole = min(alpha, share * len(pairs))
        found += [(pair, max(p, pair["p"]) < whole, whole if p < whole else share) for pair in pairs]
    return found


def check_correction(comparisons):
    """Each p_holm is the level from which on step_down shows its difference. Returns (what, ours, theirs) as
    check_turns does, and gives each pair the member "level"."""
    figures = []
    for i, (pair, _, level) in enumerate(step_down(comparisons, 0.05)):
        pair["level"] = level
        if 1e-300 < pair["p_holm"] < 1:
            shown = [step_down(comparisons, pair["p_holm"] * factor)[i][1] for factor in (1 - 1e-9, 1 + 1e-9)]
            figures.append(("p_holm is where the verdict turns", 1, int(shown == [False, True])))
    return figures


def medians_of_turns(values, rounds):
    return [np.median([value for value, of in zip(values, rounds) if of == r]) for r in sorted(set(rounds))]


def inflation(values):
    """Returns by what the number of the values is divided, and whether they clearly depend on each other."""
    n = len(values)
    k = max(5, n // 60)
    ranks = stats.rankdata(values) - (n + 1) / 2
    if n < 2 * k or not ranks.any():
        return 1, False
    sums = np.bincount(np.arange(n) * k // n, ranks)
    ratio = sums @ sums / (n / k) / (k - 1) / np.var(ranks, ddof=1)
    widening = stats.t.ppf(0.975, k - 1) / stats.norm.ppf(0.975)
    return max(1, ratio * widening**2), stats.chi2.sf(ratio * (k - 1), k - 1) < 0.05


def widen(values, order, lo, hi):
    """Widens the limits that a quantile would have if the values were independent."""
    factor, is_dependent = inflation(values)
    if factor == 1 or not np.isfinite(lo):
        return lo, hi
    n, worth = len(values), len(values) / factor

    def upper(ascending, share):
        beyond = stats.beta.ppf(0.025, worth * (1 - share) + 0.5, worth * share + 0.5)
        if beyond >= 1 / (n + 1) or not is_dependent:
            return ascending[-1 - int(beyond * n)]
        scale = np.mean(ascending[-(n // 4):]) - ascending[-1 - n // 4]
        return ascending[-1] - scale * np.log((n + 1) * beyond)

    lower = -upper(np.sort(np.negative(values)), 1 - order)
    return min(lo, max(0, lower) if min(values) >= 0 else lower), max(hi, upper(np.sort(values), order))
