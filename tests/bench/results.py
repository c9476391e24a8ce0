"""The table of a benchmark's results, and whether they meet their goals."""

import operator

COMPARISONS = {"<": operator.lt, "<=": operator.le, ">=": operator.ge}


class Table:
    def __init__(self):
        self.lines, self.n_missed = [], 0

    def add(self, part, what, value, goal="", is_met=None):
        verdict = {None: "", True: "met", False: "MISSED"}[is_met]
        self.n_missed += is_met is False
        self.lines.append(f"{part}\t{what}\t{value}\t{goal}\t{verdict}\n")
        print(f"{part:<12} {what:<46} {value:>10}  {goal:<8} {verdict}".rstrip(), flush=True)

    def judge(self, part, what, value, digits, goal):
        """Adds a number with a goal such as "<= 1.5", or with None. The goal applies before rounding."""
        text = f"{value:.{digits}f}"
        if goal is None:
            self.add(part, what, text)
            return
        sign, limit = goal.split()
        self.add(part, what, text, goal, COMPARISONS[sign](value, float(limit)))

    def save(self, path):
        with open(path, "w", encoding="utf-8") as out:
            out.writelines(self.lines)
