# embed.awk: turns data/plans/README.md into plan_doc (collector/plan/plan.h), as plain text for a terminal of 80 columns.
# It knows only the Markdown of that page: headings, paragraphs, lists, links, indented examples and tables of keys.

function put(line) {
    if (line == "" && last_line == "")
        return
    last_line = line
    gsub(/\\/, "\\\\&", line)
    gsub(/"/, "\\\"", line)
    gsub(/\?\?/, "?\\?", line) # no trigraphs
    print "\t\"" line "\\n\""
}

# A link becomes its text, followed by the file's name if it leads to another page.
# Code is put in quotes, unless it is the whole text.
function plain(text,    label, page) {
    while (match(text, /\[[^][]*\]\([^)]*\)/)) {
        label = page = substr(text, RSTART + 1, RLENGTH - 2)
        sub(/\]\(.*/, "", label)
        sub(/.*\]\((\.\.\/)*/, "", page)
        sub(/#.*/, "", page)
        text = substr(text, 1, RSTART - 1) label (page == "" ? "" : " (" page ")") substr(text, RSTART + RLENGTH)
    }
    if (text ~ /^`[^`]*`$/)
        gsub(/`/, "", text)
    gsub(/`/, "'", text)
    return text
}

# Prints text in lines of at most 80 columns. The first line begins with prefix, and the others are aligned with it.
function fill(prefix, text,    words, n, i, line) {
    n = split(plain(text), words, " ")
    line = prefix words[1]
    gsub(/./, " ", prefix)
    for (i = 2; i <= n; i++) {
        if (length(line " " words[i]) <= 80) {
            line = line " " words[i]
        } else {
            put(line)
            line = prefix words[i]
        }
    }
    put(line)
}

function end_paragraph() {
    if (paragraph ~ /^ \* /)
        fill("  - ", substr(paragraph, 4))
    else if (paragraph != "")
        fill("  ", paragraph)
    paragraph = ""
}

BEGIN { print "#include \"collector/plan/plan.h\"\n\nconst char plan_doc[] =" }
/^(\* |$)/ { end_paragraph() }
/^#/ { sub(/^#+ /, ""); put(toupper($0)); next }
/^$/ { put(""); next }
/^    / { put($0); next }
/^\| `/ {
    split($0, cell, / *\| */)
    put("  " plain(cell[2]))
    fill("      ", cell[3])
    fill("      values:  ", cell[4])
    if (cell[5] != "")
        fill(cell[5] ~ /required/ ? "      " : "      default: ", cell[5])
    put("")
}
/^\|/ { next }
{ paragraph = paragraph " " $0 }
END { end_paragraph(); print "\t\"\";" }
