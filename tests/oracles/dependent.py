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


def check_turns(tested, p, x, x_rounds, y, y_rounds):
    """Holds a pair of `compare --format json` against paired_t. Returns (what, ours, theirs) for each figure."""
    if tested["n_a"] < 6:
        return [("p of too few turns", p, None)]
    t, their_p, n = paired_t(x, x_rounds, y, y_rounds)
    figures = [("turns", tested["n_a"], n), ("t", tested["statistic"], t), ("p", p, their_p)]
    critical = stats.t.ppf(0.975, n - 1)
    for name, level in (("shift", 0), ("shift_lo", critical), ("shift_hi", -critical)):
        if tested[name]:
            figures.append((name + " is where t turns", 1,
                            int(holds_the_turn(x, x_rounds, y, y_rounds, tested[name], level))))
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
