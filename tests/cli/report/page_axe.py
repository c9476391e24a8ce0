#!/usr/bin/env python3
"""Lets axe-core, which knows the rules of WCAG, look at pages with everything unfolded; prints what it finds.

    page_axe.py AXE.js PAGE.html...

It does not look at contrast, because it cannot see what is behind the text of a chart: page_browser.py can.
"""

import sys

from page_browser import Look

RUN = """
var done = arguments[0];
document.querySelectorAll('details').forEach(d => d.open = true);
axe.run({resultTypes: ['violations'], rules: {'color-contrast': {enabled: false}}}).then(
    found => done([found.passes.length, found.violations.map(v => `${v.id}: ${v.help}: ${v.nodes[0].html}`)]),
    error => done([0, [String(error)]]));
"""


def main():
    with open(sys.argv[1], encoding="utf-8") as file:
        axe = file.read()
    wrong = []
    for path in sys.argv[2:]:
        look = Look(path)
        try:
            look.driver.set_script_timeout(120)
            for width in (390, 1280):
                look.screen(width, phone=width < 400)
                look.js(axe)
                n_passed, violations = look.driver.execute_async_script(RUN)
                wrong += [f"{path} at {width} px: {violation}" for violation in violations]
                if n_passed < 20:
                    wrong.append(f"{path} at {width} px: only {n_passed} rules were looked at")
        finally:
            look.close()
    print("\n".join(wrong), end="\n" if wrong else "")
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
