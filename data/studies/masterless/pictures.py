#!/usr/bin/env python3
"""pictures.py PAGE STATE...: the study's pictures, as PNG beside PAGE. Most are cut out of this page of rejoin. That of the large
states is drawn from their recordings, beside what elect.py predicts."""
import os
import sys

import matplotlib.pyplot as plt
import numpy as np
from scipy.stats import binom
from selenium.webdriver.common.by import By

from predict import ENGINES, arms, predicted, recorded

sys.path.append(os.path.join(os.path.dirname(os.path.realpath(__file__)), "../../../tests/cli/report"))
from page_browser import Look

# What is cut out, and how wide the window is. It is higher than the page: what lies outside is not in a picture.
PICTURES = {"lasting": ("#lasting", 1400), "elections": ("#elections .chart", 860), "failover": ("#failover .chart", 860)}
ONLY_CHARTS = """
for (const e of document.querySelectorAll('nav, .part > summary, .part details, .part p, .part h3, .scroll, .remarks, .lanes caption')) e.remove()
for (const e of document.querySelectorAll('.part')) e.replaceWith(...e.childNodes)
for (const e of document.querySelectorAll('.plots')) e.style.gridTemplateColumns = '1fr 1fr 1fr'
for (const e of document.querySelectorAll('.chart, #lasting')) e.style = 'border: 0; padding: .8rem'
document.querySelector('main').style.maxWidth = 'none'
"""


def cut_out(page):
    look = Look(page)
    try:
        for name, (part, width) in PICTURES.items():
            look.cdp("Emulation.setDeviceMetricsOverride", width=width, height=5000, deviceScaleFactor=1.5, mobile=False)
            look.driver.get(look.url)
            look.js(ONLY_CHARTS)
            look.driver.find_element(By.CSS_SELECTOR, part).screenshot(os.path.join(os.path.dirname(page), name + ".png"))
    finally:
        look.close()


def median(values):
    """With the 95 % interval that its order statistics give."""
    v = np.sort(values)
    k = int(binom.ppf(0.025, len(v), 0.5))
    return np.median(v), v[max(k - 1, 0)], v[min(len(v) - k, len(v) - 1)]


def draw_states(files, picture):
    found = recorded(files)
    _, axes = plt.subplots(1, 2, figsize=(10, 3.6), sharey=True, layout="constrained")
    for product, axis in zip(ENGINES, axes):
        for n, colour, marker in ((3, "#0b5fa5", "o"), (5, "#0b7a5f", "^")):
            of = {key[3]: (key, settings) for _, key, settings in arms() if key[:3] == ("kill", product, n)}
            medians, lo, hi = zip(*(median([row[-1] for row in found[of[large][0]]]) for large in (0, 1)))
            axis.errorbar((0, 1), medians, (np.subtract(medians, lo), np.subtract(hi, medians)), color=colour, marker=marker,
                          capsize=4, label=f"{n} master-eligible")
            axis.plot((0, 1), [predicted(**of[large][1])[0] for large in (0, 1)], "--", color=colour, label=f"{n}, predicted")
        axis.set(title={"elasticsearch": "Elasticsearch", "opensearch": "OpenSearch"}[product], xlim=(-0.2, 1.2), ylim=(0, None), xticks=(0, 1))
        axis.set_xticklabels(("no index", "50,000 shard copies"))
        axis.spines[["top", "right"]].set_visible(False)
    axes[0].set_ylabel("median [s]")
    axes[0].legend(frameon=False)
    plt.savefig(picture, dpi=150)


if __name__ == "__main__":
    cut_out(sys.argv[1])
    draw_states(sys.argv[2:], os.path.join(os.path.dirname(sys.argv[1]), "states.png"))
