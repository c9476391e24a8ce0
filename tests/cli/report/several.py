"""Reads the summary, workbook and page of several drills, as their reader sees them. See several.bats."""
import math
import pathlib
import re
import statistics

import openpyxl

import rebuilds
from variants import drill, rejoin

__all__ = ["KILL", "Report", "drill", "re", "rebuilds", "rejoin", "settings", "statistics"]

KILL = "UPDATE arm SET fault = 'kill', factors = json_set(factors, '$.fault', 'kill');"
NO_COLOUR = openpyxl.drawing.colors.ColorChoice()


def settings(**values):
    """Returns SQL that records the setting x.NAME for each of these."""
    return "".join(f"INSERT INTO effective_setting SELECT cluster_id, node_id, 'x.{name}', '{value}', 'node' FROM node;"
                   for name, value in values.items())


def plain(value):
    return value.replace("\u00a0", " ") if isinstance(value, str) else value


def colour_of(series):
    is_dot = series.marker and series.marker.symbol not in (None, "none")
    if is_dot:
        return series.marker.spPr.solidFill.srgbClr
    return (series.spPr.solidFill or series.spPr.ln.solidFill or NO_COLOUR).srgbClr


class Report:
    def __init__(self, *files):
        self.text = rejoin("summary", *files)
        print(self.text)
        self.lead = " ".join(self.text.split("\n\n")[0].split())
        rejoin("workbook", "-q", *files, "-o", "book.xlsx")
        rejoin("page", "-q", *files, "-o", "page.html")
        self.book = openpyxl.load_workbook("book.xlsx", data_only=True)
        self.page = pathlib.Path("page.html").read_text(encoding="utf-8")

    def lines(self, name):
        """Returns the visible cells of each visible row."""
        sheet = self.book[name]
        hidden = {i for column in sheet.column_dimensions.values() if column.hidden
                  for i in range(column.min, column.max + 1)}
        return [[plain(cell.value) for cell in row if cell.column not in hidden] for row in sheet.iter_rows()
                if sheet.sheet_state == "visible" and not sheet.row_dimensions[row[0].row].hidden]

    def rows(self, name, first):
        """Returns the rows that begin with this text, without their empty cells."""
        rows = ([value for value in line if value is not None] for line in self.lines(name))
        return [row for row in rows if row and row[0] == first]

    def table(self, name, head):
        """Returns the rows of the first table with this head, as dictionaries."""
        lines = iter(self.lines(name))
        heads = next(line for line in lines if head in line)
        rows = []
        for line in lines:
            if sum(value is not None for value in line) < 3:
                break
            rows.append({key: value for key, value in zip(heads, line) if key})
        return rows

    def labels(self):
        return [row["set-ups"] for row in self.table("Summary", "set-ups")]

    def visible_text(self, *names):
        """Leaves out Data, which is for programs, and Study, which quotes the plans."""
        names = names or [name for name in self.book.sheetnames if name not in ("Data", "Study")]
        return " ".join(str(value) for name in names for line in self.lines(name)
                        for value in line if value is not None)

    def charts(self, name):
        """Returns the colour of each series of each chart, by the series' name."""
        return [{series.tx.v: colour_of(series) for series in chart.series} for chart in self.book[name]._charts]

    def curve_charts(self):
        return [chart for chart in self.book["Distributions"]._charts if chart.tagname == "scatterChart"]

    def curves(self):
        return [{series.tx.v: colour_of(series) for series in chart.series} for chart in self.curve_charts()]

    def colours_of(self, labels):
        """Returns their colours in all charts, after checking that each label has only one."""
        pairs = {(name.removesuffix(": median"), colour) for sheet in self.book.sheetnames
                 for chart in self.charts(sheet) for name, colour in chart.items()
                 if self.book[sheet].sheet_state == "visible" and name.removesuffix(": median") in labels}
        assert len(pairs) == len(labels), pairs
        return {colour for _, colour in pairs}

    def has_round_ticks(self):
        for chart in self.curve_charts():
            step, first = chart.x_axis.majorUnit, chart.x_axis.scaling.min
            if round(step / 10 ** math.floor(math.log10(step) + 1e-9), 6) not in (1, 2, 5):
                return False
            if abs(first / step - round(first / step)) > 1e-6:
                return False
        return True

    def bins(self):
        """Returns how many bins each histogram has."""
        ranges = (chart.series[0].val.numRef.f for chart in self.book["Distributions"]._charts
                  if chart.tagname == "barChart")
        return [int(last) - int(first) + 1 for first, last in (re.findall(r"\$(\d+)", cells) for cells in ranges)]
